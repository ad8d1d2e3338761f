/* The stops for mistakes in the settings and on the command line. */
import { symlinkSync } from 'node:fs';
import { vi } from 'vitest';
import {
  add,
  codeOf,
  DUE,
  edit,
  flags,
  GRADE,
  GRADE_LABS,
  HIDDEN,
  inGit,
  namesakes,
  once,
  own,
  remove,
  runs,
  scripted,
  set,
  slip,
  wants,
  withoutAssignments,
  withTwoLabs,
  type Step,
  type Stop,
} from './steps.ts';

const TEST = 'raft/A/re-election';
const TIMES = 'roster: { file: [roster.csv, old/a.csv] }';
const SECRET = set('secret: { file: private/secret }');
const LONG_SECRET = { 'private/secret': 'sixteen characters' };
const DROP_HIDDEN = [own('drop: [TEST]'), edit('grading.yaml', 'TEST', /hidden test (\S+)/)];
const IN_GO = [
  remove('class'),
  { 'class/ann/src/kvsrv/a.go': 'package kvsrv', 'class/bob/src/kvsrv/b.go': 'package kvsrv' },
];
const comparing: Step = (teacher) => teacher.compareCode();
const ALL_POINTS = { raft: { points: 'all' } };
const EXPECTED = JSON.stringify({
  version: 'lockstep-expected/1',
  submissions: { ann: ALL_POINTS, bob: ALL_POINTS },
});

/** Mistakes in grading.yaml. */
export const IN_SETTINGS: readonly Stop[] = [
  slip('is not valid YAML', 'grading.yaml', 'seeds: 1', 'seeds: [1'),
  slip('Unresolved alias', 'grading.yaml', 'seeds: 1', 'seeds: *few'),
  slip('is nested more than', 'grading.yaml', 'seeds: 1', `seeds: ${'['.repeat(102)}`),
  slip('at "seeds"', 'grading.yaml', 'seeds: 1', 'seeds: many'),
  slip('so use only a-z, digits', 'grading.yaml', 'lab3b:', 'lab 3b:'),
  [
    "can have the lab's name. Rename raft.",
    [edit('grading.yaml', 'lab3a:', 'raft:'), wants(GRADE.replace('lab3a', 'raft'))],
    [edit('grading.yaml', 'raft:', 'lab3a:'), wants(GRADE)],
  ],
  slip('There is no lab "rat"', 'grading.yaml', 'lab: raft', 'lab: rat'),
  slip('has no part "Z"', 'grading.yaml', '[A]', '[Z]'),
  slip('"Berlin" isn\'t a known time zone', 'grading.yaml', 'UTC', 'Berlin'),
  slip('"Thursday" isn\'t a valid due date', 'grading.yaml', '2020-10-01 12:00', 'Thursday'),
  ['Leave it out of the settings', own('parts: ["0", A]'), own('parts: [A]')],
  [
    'Set either "termLateDays" or',
    set('termLateDays: { days: 1 }, termLateHours: { hours: 1 }'),
    set('termLateDays: null'),
  ],
  [
    'Set either "penaltyPerDay" or',
    own('late: { penaltyPerDay: 5, penaltyPerHour: 1 }'),
    own('late: { penaltyPerDay: null }'),
  ],
  ['For ten percent, write 10', set('penaltyPerDay: 0.1', 'late'), set('penaltyPerDay: 10', 'late')],
  [
    'The platform would also charge',
    set('termLateDays: { days: 1 }, late: { deductedBy: platform }'),
    set(/set "(.*?)"/, 'late'),
  ],
  [
    'Move the settings of "accept" into',
    set('accept: { draft: all }'),
    [set('accept: null'), own('accept: { draft: all }')],
  ],
  ['already has this name or this folder', own('results: results/lab3b'), own('results: null')],
  ['"points" and "weight" mean the same', own('weight: 10'), own('points: null')],
  ['has no tests left to grade', own('drop: [raft/A/*]'), own(`drop: [${TEST}]`)],
  ['"raft/B/backup" isn\'t a test of this assignment', own('drop: [raft/B/backup]'), own('drop: null')],
  ['under both "drop" and "award"', own(`drop: [${TEST}], award: [${TEST}]`), own('drop: null')],
  ['list its id under "drop"', own(`tests: ["!${TEST}"]`), own(`tests: null, drop: [${TEST}]`)],
  [
    'has no test "re-election"',
    own('drop: [re-election]'),
    edit('grading.yaml', 're-election', /mean (.*)\?/),
  ],
  ['is worth 0 points', own('points: { raft/A/*: 0 }'), own(/write "(.*?)"/)],
  ['needs a later part than you grade here', own('search: { runs: 1 }'), own('search: null')],
  ['"testsFrom" takes one of', own('testsFrom: 0.0.1'), edit('grading.yaml', '0.0.1', /([\d.]+)\.$/m)],
  ["doesn't know the year 1999", set('goEdition: 1999'), set('goEdition: 2026')],
  [
    'can\'t be a name under "manual"',
    own('manual: { total: 5 }'),
    [own('manual: { total: null, style: 5 }'), add('appeals.csv', 'ann,style,5', 'bob,style,4')],
  ],
  ['There is no course secret in', [SECRET, { 'private/secret': '' }], LONG_SECRET],
  ['is shorter than 16 characters', [SECRET, { 'private/secret': 'short' }], LONG_SECRET],
  [
    'Make its folder writable, or name a "secret"',
    (teacher) => symlinkSync('unmounted/secrets', teacher.in('.lockstep-secrets')),
    [SECRET, LONG_SECRET],
  ],
  [
    'Correct or remove their ids',
    set('termLateDays: { days: 1, extra: { anne: 1 } }'),
    edit('grading.yaml', 'anne', 'ann'),
  ],
  [
    'Correct their ids, or add a roster',
    [
      withoutAssignments(
        `roster: null, late: { ${DUE}, penaltyPerDay: 0 }, termLateDays: { days: 1, extra: { anne: 1 } }`,
      ),
      remove('roster.csv'),
    ],
    edit('grading.yaml', 'anne', 'ann'),
  ],
  [
    '"accept" names "Eva Lin"',
    [namesakes, own('accept: { draft: [Eva Lin] }')],
    edit('grading.yaml', 'Eva Lin', /one of (\w+)/),
  ],
  [
    'Move it under "labs: raft"',
    [withTwoLabs('accept: { draft: all }'), flags('--lab raft')],
    set('accept: null, labs: { raft: { accept: { draft: all } } }'),
  ],
  [
    'unknown lab, "kvv"',
    [withoutAssignments('labs: { kvv: {} }'), flags('--lab raft')],
    edit('grading.yaml', 'kvv', 'kv'),
  ],
  ['nobody handed them in: kv', withoutAssignments('labs: { kv: {} }'), flags(/as in: (.*)/)],
  [
    'Grade one at a time, with --lab',
    withTwoLabs('labs: { kv: { commit: { tag: kv } } }'),
    flags('--lab raft'),
  ],
  [
    '"commit: before-deadline" needs a due date',
    [inGit, withoutAssignments('labs: { raft: { commit: before-deadline } }')],
    set(`late: { ${DUE} }`),
  ],
  [
    "don't apply to it: lastDay. Repeat them",
    withoutAssignments(
      `late: { ${DUE}, lastDay: 3 }, ${TIMES}, labs: { raft: { late: { ${DUE}, penaltyPerHour: 1 } } }`,
    ),
    set('lastDay: 3', 'labs', 'raft', 'late'),
  ],
  [
    "don't apply to it: penaltyPerHour. Repeat them",
    withoutAssignments(`late: { ${DUE}, penaltyPerHour: 1 }, ${TIMES}, labs: { raft: { late: { ${DUE} } } }`),
    set('penaltyPerHour: 1', 'labs', 'raft', 'late'),
  ],
  [
    'Remove "search" for this lab',
    [
      own('search: { runs: 1 }'),
      (teacher) => (teacher.labs = teacher.labs.map((lab) => ({ ...lab, searched: [] }))),
    ],
    own('search: null'),
  ],
  [
    'has hidden tests that are not graded',
    [HIDDEN, withoutAssignments('labs: { raft: { suites: [hidden.ts] } }')],
    [set('labs: { raft: { tests: [raft/A/*, TEST] } }'), edit('grading.yaml', 'TEST', /not graded: (\S+)\./)],
  ],
  [
    'The reference fails the hidden test',
    [
      HIDDEN,
      own('suites: [hidden.ts]'),
      scripted(({ test }) => (test.endsWith('easy') ? 'fail' : undefined)),
    ],
    DROP_HIDDEN,
  ],
  [
    'may pass without checking',
    [HIDDEN, own('suites: [hidden.ts]'), scripted(({ overrides }) => overrides && 'fail')],
    DROP_HIDDEN,
  ],
  [
    'similarity: there is no folder last-year',
    [comparing, set('similarity: { with: [last-year] }')],
    { 'last-year/cy/raft.ts': codeOf('cy') },
  ],
  [
    "isn't a course created by",
    [comparing, set('similarity: { course: class }')],
    [set('similarity: null'), runs('course labs --config grading.yaml'), set('similarity: { course: labs }')],
  ],
  [
    "similarity: can't read",
    [comparing, { 'lecture.zip': 'damaged' }, set('similarity: { ignore: [lecture.zip] }')],
    [{ 'lecture/raft.ts': codeOf('us') }, set('similarity: { ignore: [lecture] }')],
  ],
  ['Install Node from nodejs.org', () => vi.stubGlobal('Temporal', undefined), () => vi.unstubAllGlobals()],
];

/** Mistakes in the options of `grade`. */
export const IN_OPTIONS: readonly Stop[] = [
  ['Add --assignment with one of these', wants(GRADE_LABS), flags('--assignment', /these: (\w+)/)],
  ['have no assignment "lab3x"', wants(GRADE.replace('lab3a', 'lab3x')), wants(GRADE)],
  [
    'Check its name, or add --config',
    wants('grade class --jobs 1 --assignment lab3a'),
    flags('--config grading.yaml'),
  ],
  [
    'pass it with --config',
    [withoutAssignments(), wants('grade class --jobs 1')],
    flags('--config', /(\S+) isn't used/),
  ],
  [
    'use --assignment instead of --lab',
    [wants(GRADE_LABS), flags('--out results/lab3a --lab kv')],
    flags('--out results/lab3a --assignment lab3a'),
  ],
  ['Leave out --out', flags('--out results/lab3b'), flags()],
  ['A dry run gives no points', flags('--dry-run --compare results'), [flags('--dry-run'), once, flags()]],
  ['Leave out --queue', flags('--dry-run --queue unused'), [flags('--dry-run'), once, flags()]],
  ["Can't read expected scores", flags('--expect scores.json'), { 'scores.json': EXPECTED }],
  [
    "isn't a valid file of expected scores",
    [{ 'scores.json': '{}' }, flags('--expect scores.json')],
    { 'scores.json': EXPECTED },
  ],
  [
    'Pass the results.json of an earlier grading',
    [runs(GRADE), flags('--compare results')],
    flags('--compare results/lab3a/results.json'),
  ],
  [
    'Write it as LAB=PATH',
    [HIDDEN, withTwoLabs('labs: { raft: { tests: [raft/A/*, raft/H/*] } }'), flags('--suite hidden.ts')],
    flags('--suite raft=hidden.ts'),
  ],
  ['There is no student "anne"', flags('--student anne'), flags('--student ann')],
  // Building Go would take too long, so these two get their points by hand.
  [
    'Name the lab to grade',
    [IN_GO, withoutAssignments('labs: null'), add('appeals.csv', 'ann,total,5,oral', 'bob,total,5,oral')],
    flags(/--lab \w+/),
  ],
];
