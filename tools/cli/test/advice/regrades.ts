/* The stops that protect a graded class, the term's late days, and what students were told. */
import { onMoodle, worksheet } from './platforms.ts';
import {
  add,
  asTeam,
  codeOf,
  DUE,
  edit,
  flags,
  from,
  GRADE,
  GRADE_B,
  HIDDEN,
  isAsked,
  move,
  namesakes,
  once,
  own,
  remove,
  runs,
  set,
  wants,
  withoutAssignments,
  type Step,
  type Stop,
} from './steps.ts';

const GRADED = runs(GRADE);
const COURSE = runs('course labs --config grading.yaml');
const UPDATE = runs(/course \S+ --config \S+ --update/);
const CONFIRM = flags(/add (--confirm-changes)/);
const FIXED = [{ 'fixed/raft.ts': codeOf('fixed') }, from('fixed')];
const NEW_SECRET = [set('secret: { file: private/secret }'), { 'private/secret': 'sixteen characters' }];
/** Bo is a day late, and the term has two free days. */
const WITH_LATE_DAYS = [set('termLateDays: { days: 2 }'), edit('a.csv', 'bob,2020-10-01', 'bob,2020-10-02')];

const withoutEmails = (sheet: string): string => sheet.replace(/Email address,|[\w.]+@[\w.]+,/g, '');

/** The class is a day late on Moodle, whose worksheets have no emails. `next` has the second assignment's work. */
const LATE_WITHOUT_EMAILS = [
  set('termLateDays: { days: 2 }'),
  onMoodle({ first: 21 }),
  move('class', 'next'),
  {
    'class/Ann Ames_11_assignsubmission_file/raft.ts': codeOf('ann'),
    'class/Bo Berg_12_assignsubmission_file/raft.ts': codeOf('bob'),
    'a.csv': withoutEmails(worksheet())
      .replaceAll('grading', 'grading - 23 hours late')
      .replaceAll('Thursday, 1', 'Friday, 2'),
    'b.csv': withoutEmails(worksheet({ first: 21 })).replaceAll('Thursday, 1', 'Thursday, 8'),
  },
];

/** Without assignments, the settings list the folders of the term. */
const IN_FOLDERS = withoutAssignments(
  `late: { ${DUE} }, roster: { file: [roster.csv, old/a.csv] }, termLateDays: { days: 2, results: [one, two] }`,
);

/** An upgrade removes a test. */
const upgrade: Step = (teacher) => {
  teacher.labs = teacher.labs.map((lab) => ({
    ...lab,
    parts: lab.parts.map((part) => ({
      ...part,
      tests: part.tests.filter(({ id }) => id !== 'raft/A/re-election'),
    })),
  }));
};

/** Changes the catalogue in the results, as if an earlier version had graded them. */
function gradedBy(version: string, isWeighted = false): Step {
  return (teacher) => {
    const file = 'results/lab3a/results.json';
    const results = JSON.parse(teacher.read(file)) as {
      labs: { terms: { catalogue: object; points: object } }[];
    };
    for (const { terms } of results.labs) {
      const weighted = isWeighted && { tests: terms.points, weighted: { hiddenPoints: 0 } };
      Object.assign(terms.catalogue, { version }, weighted);
    }
    teacher.write({ [file]: JSON.stringify(results) });
  };
}

/** Regrades that may take something from the class. */
export const IN_REGRADES: readonly Stop[] = [
  ['was graded with other settings or lists', [GRADED, set('seeds: 2')], CONFIRM],
  [
    'The code of 2 of 2 submissions has changed',
    [GRADED, { 'class/ann/raft.ts': codeOf('a'), 'class/bob/raft.ts': codeOf('b') }],
    CONFIRM,
  ],
  [
    'name the former list as `groups`',
    [
      asTeam,
      namesakes,
      GRADED,
      { 'old/former.csv': 'id,group\nann,red\nbob,red\n' },
      edit('roster.csv', 'Berg,red', 'Berg,blue'),
    ],
    own('roster: { groups: old/former.csv }'),
  ],
  [
    "To keep each student's share, write",
    [add('appeals.csv', 'bob,total,7,appeal'), GRADED, own('points: 20'), flags('--confirm-changes')],
    edit('appeals.csv', '7', /total: "(.*?)"/),
  ],
  ['no longer exist: raft/A/re-election', [GRADED, upgrade], own('award: [raft/A/re-election]')],
  [
    'only the final points of 1.5.0 are recorded',
    [GRADED, gradedBy('1.5.0', true), own('points: 20')],
    [own(/add "(.*?)"/), isAsked('total: 10 → 20'), CONFIRM],
  ],
  [
    'but no assignment uses that folder',
    [
      GRADED,
      move('results/lab3a', 'results/week1'),
      edit('results/week1/results.json', '"lab3a"', '"week1"'),
    ],
    own(/add "(.*?)"/),
  ],
  [
    'Copy that folder from whoever graded',
    [GRADED, move('.lockstep-secrets', 'colleague')],
    move('colleague', '.lockstep-secrets'),
  ],
  [
    'name a new one in the settings and add --fresh',
    [GRADED, remove('.lockstep-secrets')],
    [NEW_SECRET, flags('--fresh')],
  ],
  ['To give the whole class new seeds', [GRADED, NEW_SECRET], flags(/add (--fresh)/)],
  [
    "Use the class's secret, grade the whole class again",
    [GRADED, NEW_SECRET, flags('--fresh --student ann')],
    flags('--fresh'),
  ],
  [
    'cannot be read, so single students',
    [GRADED, { 'results/lab3a/results.json': '{' }, flags('--student ann')],
    flags(),
  ],
  [
    'Use the same settings, grade the whole class again',
    [GRADED, set('credit: share'), flags('--student ann')],
    flags(),
  ],
  [
    'Name the file or folder to grade',
    [GRADED, move('class/ann', 'mail/ann'), flags('--student ann')],
    from('mail/ann'),
  ],
  [
    'The results of ann are unchanged',
    [GRADED, { 'fixed.zip': 'damaged' }, from('fixed.zip'), flags('--student ann')],
    FIXED,
  ],
  [
    "Use the student's id",
    [namesakes, GRADED, FIXED, flags('--student "Eva Lin"')],
    flags('--student', /could be (\w+)/),
  ],
  [
    'Move that folder out of the results',
    [GRADED, FIXED, flags('--student ann'), once, wants(GRADE), move('class/ann', 'class/ann_lab3')],
    move('results/lab3a/replacements/ann', 'old/ann'),
  ],
];

/** Doubts about the term's late days. */
export const IN_LATE_DAYS: readonly Stop[] = [
  ['depends on lab3a. Grade it first', [WITH_LATE_DAYS, wants(GRADE_B)], GRADED],
  [
    'has another due date or late penalty',
    [WITH_LATE_DAYS, GRADED, own('late: { penaltyPerDay: 5 }'), wants(GRADE_B)],
    GRADED,
  ],
  [
    'has another due date or late penalty',
    [WITH_LATE_DAYS, GRADED, set('termLateDays: null, termLateHours: { hours: 48 }'), wants(GRADE_B)],
    [wants(GRADE), isAsked('termLateDays: 2 → not set'), CONFIRM, once, wants(GRADE_B)],
  ],
  [
    'Grade the assignments in the listed order',
    [IN_FOLDERS, flags('--out two')],
    [flags('--out one'), once, flags('--out two')],
  ],
  [
    'Add that folder under "results"',
    [
      IN_FOLDERS,
      set('termLateDays: { results: [one] }'),
      flags('--out one'),
      once,
      set('labs: { raft: { tests: [raft/B/*] } }'),
      flags('--out two'),
    ],
    set('termLateDays: { results: [one, two] }'),
  ],
  [
    'put the new one into a column "login"',
    [
      WITH_LATE_DAYS,
      GRADED,
      edit('roster.csv', 'bob', 's18'),
      edit('b.csv', 'bob', 's18'),
      move('class/bob', 'class/s18'),
      wants(GRADE_B),
    ],
    { 'roster.csv': 'id,name,login\nann,Ann Ames,\nbob,Bo Berg,s18\n' },
  ],
  [
    'The worksheet has no emails',
    [LATE_WITHOUT_EMAILS, GRADED, wants(GRADE_B), from('next')],
    [{ 'roster.csv': 'id,name\nann,Ann Ames\nbob,Bo Berg' }, set('roster: { file: roster.csv }'), GRADED],
  ],
  [
    'are out of date for',
    [
      WITH_LATE_DAYS,
      GRADED,
      runs(GRADE_B),
      edit('a.csv', 'bob,2020-10-02', 'bob,2020-10-01'),
      GRADED,
      wants('results export csv --from results/lab3b'),
    ],
    runs(GRADE_B),
  ],
  [
    'have the same late work',
    [
      IN_FOLDERS,
      edit('old/a.csv', 'bob,2020-10-01', 'bob,2020-10-02'),
      flags('--out one'),
      once,
      flags('--out two'),
      once,
      wants('results export csv --from two'),
    ],
    [
      set('labs: { raft: { tests: [raft/B/*] } }'),
      runs('grade class --config grading.yaml --jobs 1 --out two'),
    ],
  ],
];

/** Settings that differ from what students were told. */
export const IN_COURSES: readonly Stop[] = [
  ['Students were told other terms', [COURSE, own('points: 20')], UPDATE],
  [
    "The settings release lab3b, but students don't have it",
    [
      set('released: false', 'assignments', 'lab3b'),
      COURSE,
      set('released: null', 'assignments', 'lab3b'),
      wants(GRADE_B),
    ],
    UPDATE,
  ],
  [
    "The course doesn't have lab3b",
    [set('released: false', 'assignments', 'lab3b'), COURSE, wants(GRADE_B)],
    set(/add "(.*?)"/, 'assignments', 'lab3b'),
  ],
  [
    "the settings don't release them: lab3b",
    [COURSE, set('released: false', 'assignments', 'lab3b')],
    UPDATE,
  ],
  [
    'set "suites" and "layers" in the settings',
    [HIDDEN, COURSE, flags('--suite hidden.ts')],
    [own('suites: [hidden.ts]'), UPDATE, flags()],
  ],
  [
    'To grade it on theirs',
    [COURSE, GRADED, gradedBy('1.9.0')],
    [own(/add "(.*?)"/), isAsked('testsFrom: 1.9.0 →'), CONFIRM],
  ],
  [
    'grading.lock.json is missing',
    [COURSE, GRADED, remove('grading.lock.json')],
    runs('course labs --config grading.yaml --update'),
  ],
  [
    'is damaged. To write it again',
    [COURSE, { 'grading.lock.json': '{' }],
    runs('course labs --config grading.yaml --update'),
  ],
];
