import type { Scenario } from './interruptions.ts';
import { idleRaft } from './run-cli.ts';

/** Times and durations. */
const NUMBERS = /\d[\d.]*/g;
/** A new secret gives other seeds, so only the shape of a result stays. */
const VALUES = /(?<=:)"[^"]*"|\d[\d.]*/g;

const CLASS = {
  'grading.yaml':
    'version: lockstep-grading/1\nseeds: 1\nlabs:\n  raft: { tests: [raft/A/initial-election] }\n',
  'class/ann/raft.ts': idleRaft(),
  // A single submission is only a trial, so the class's secret would be drawn in the run that we interrupt.
  'class/cyd/raft.ts': idleRaft('// Cyd'),
};
const GRADE = 'grade class --config grading.yaml --jobs 1 --out results';
const CORRECT = 'grade fixed --student ann --config grading.yaml --jobs 1 --out results';
const NEXT_EXPORT = ['results export csv --from results', /hasn't finished|no results\.json/] as const;
const LATECOMER = { 'class/bob/raft.ts': idleRaft('// Bob') };
const WORK = { 'mine/raft.ts': idleRaft() };
const FAILING_TEST = 'raft/A/initial-election';
const ONE_TEST = `raft --impl mine --test ${FAILING_TEST} --seed 1 --jobs 1`;
const JOB = 'mr run word-count text --out counts --reduce 2';
const NEXT_JOB = ['mr run sort counts --out sorted --sequential', /job in counts is unfinished/] as const;
const TEXT = { text: 'one two two\nthree four five\n' };
const HISTORY = {
  'history.jsonl': '{"client":1,"op":"get","key":"a","out":"","call":1,"ret":2}\n',
};

/** A way to run each command that writes. A key is the command's name, and may go on after a colon. */
export const SCENARIOS: Readonly<Record<string, Scenario>> = {
  new: { command: 'new kv mine', result: /^mine\// },
  'new: at a step': { command: 'new kv mine --step 2', result: /^mine\// },
  'new: in an old folder': {
    before: ['new kv mine'],
    command: 'new kv mine --test',
    result: /^mine\//,
    isSeparable: true,
  },
  submit: {
    before: [WORK, 'submit raft mine', { 'mine/raft.ts': idleRaft('// Later') }],
    command: 'submit raft mine',
    result: /\.zip$/,
  },
  'mr input': {
    before: ['mr input text --files 2 --bytes 2000 --words 9 --seed old'],
    command: 'mr input text --files 2 --bytes 2000 --words 9',
    result: /^text\//,
    next: ['mr run sort text --out sorted --sequential', /didn't finish writing text/],
  },
  'mr run': { before: [TEXT], command: `${JOB} --workers 1`, result: /^counts\/[^.]/, next: NEXT_JOB },
  'mr run: sequential': {
    before: [TEXT],
    command: `${JOB} --sequential`,
    result: /^counts\/[^.]/,
    next: NEXT_JOB,
  },
  grade: {
    before: [CLASS, GRADE, LATECOMER],
    command: GRADE,
    result: /^results\/(results\.json|times\.json|failures\/.*\.json)$/,
    next: NEXT_EXPORT,
    varies: NUMBERS,
  },
  'grade: with a new secret': {
    before: [CLASS],
    command: GRADE,
    result: /^results\/results\.json$/,
    varies: VALUES,
    focus: /^\w+ (?!results)/,
  },
  'grade: a second correction': {
    before: [
      CLASS,
      GRADE,
      { 'fixed/raft.ts': idleRaft('// First') },
      CORRECT,
      { 'fixed/raft.ts': idleRaft('// Second') },
    ],
    command: CORRECT,
    result: /^results\/(results\.json|replacements\/.*)$/,
    next: NEXT_EXPORT,
    varies: NUMBERS,
    focus: /replacements/,
  },
  'results export': {
    before: [CLASS, GRADE, 'results export csv --from results --to grades.csv', LATECOMER, GRADE],
    command: 'results export csv --from results --to grades.csv',
    result: /^grades\.csv$/,
    mayBeMissing: /^grades\.csv$/,
  },
  'results answer': {
    before: [CLASS, GRADE],
    command: 'results answer --from results --student ann',
    result: /^results\/.*\.html$/,
  },
  'results oral': {
    before: [CLASS, GRADE],
    command: 'results oral --from results --runs 1 --jobs 1',
    result: /^results\/oral\//,
    isSeparable: true,
  },
  site: { command: 'site --labs raft --out public', result: /^public\//, isSeparable: true },
  test: {
    before: [WORK],
    command: `test ${ONE_TEST} --junit junit.xml --json report.json`,
    result: /^(junit\.xml|report\.json)$/,
    varies: NUMBERS,
    isSeparable: true,
    status: 1,
  },
  view: {
    before: [WORK, `view ${FAILING_TEST} --impl mine --seed 2 --out page.html`],
    command: `view ${FAILING_TEST} --impl mine --out page.html`,
    result: /^page\.html$/,
  },
  replay: {
    before: [WORK],
    command: `replay ${FAILING_TEST} --impl mine --shrink`,
    result: /^\.lockstep\/failures\//,
    isSeparable: true,
    status: 1,
  },
  explore: {
    before: [WORK],
    command: 'explore raft --impl mine --max-schedules 2 --jobs 1',
    result: /^\.lockstep\/failures\//,
    isSeparable: true,
    status: 1,
  },
  demo: { command: 'demo two-leaders', result: /\.html$/, isOptional: true },
  compare: { command: 'compare raft --seeds 1 --pages pages', result: /^pages\//, isSeparable: true },
  check: { before: [HISTORY], command: 'check history.jsonl --html page.html', result: /^page\.html$/ },
  mutants: {
    command: `mutants raft --sample 1 --seeds 1 --test ${FAILING_TEST} --jobs 1 --json mutants.json`,
    result: /^mutants\.json$/,
    varies: NUMBERS,
  },
};

const COURSE = 'course ours --config grading.yaml';
/** The journal of an unfinished command is no part of the course. */
const COURSE_FILES = /^(ours\/(?!lockstep\/unfinished-update)|grading\.lock\.json)/;
const dueOn = (day: string): Record<string, string> => ({
  'grading.yaml': `${CLASS['grading.yaml']}late: { due: ${day} 12:00:00, zone: UTC }\n`,
});

/** The commands that pack Lockstep itself. A checkout would build all programs for each of their runs. */
export const PACKING_SCENARIOS: Readonly<Record<string, Scenario>> = {
  course: {
    before: [dueOn('2099-01-01')],
    command: COURSE,
    result: COURSE_FILES,
    repair: [/Use\s+--update/, `${COURSE} --update`],
    isSeparable: true,
  },
  'course: update': {
    before: [dueOn('2099-01-01'), COURSE, dueOn('2099-02-02')],
    command: `${COURSE} --update --labs kv`,
    result: COURSE_FILES,
    isSeparable: true,
    mayBeMissing: /\.lockstep-api/,
  },
  autograder: { before: [CLASS, GRADE], command: 'autograder --config grading.yaml', result: /\.zip$/ },
};

/** Why each other command has no scenario here. */
export const OTHER_COMMANDS: Readonly<Record<string, string>> = {
  labs: 'It only prints.',
  mistakes: 'It only prints.',
  solution: 'It only prints.',
  'guest run': 'It only prints.',
  'mr apps': 'It only prints.',
  tour: 'It writes only the page of a demo.',
  bugs: "It writes only with --refresh, which replaces Lockstep's own bug files one by one.",
  worker: 'It writes only to a temporary folder.',
  chaos: 'Each run clears its folder, and no command goes on from it.',
  run: 'interrupted-stores.ci.test.ts interrupts its first start, and the tests of libs/host a running store.',
  backup: 'interrupted-stores.ci.test.ts interrupts it.',
  restore: 'interrupted-stores.ci.test.ts interrupts it.',
  standby: 'interrupted-stores.ci.test.ts interrupts it.',
};
