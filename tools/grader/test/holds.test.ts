import { expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { gradingSchema, HOLD_REASONS, renderReport, type HoldReason } from '../src/index.ts';
import { parseResults } from '../src/migrations/results.ts';
import { groupHeld, type HeldGroup } from '../src/settle/held.ts';
import {
  config,
  downloadEarly,
  failsTwo,
  grade,
  inTeam,
  LATE,
  ofBo,
  onCanvas,
  onGradescope,
  overrides,
  PUNCTUAL,
  remove,
  roster,
  runAs,
  set,
  toy,
  underPenalty,
  useNewClass,
} from './held-class.ts';
import { rowOf, ScriptedEngine, TOY } from './helpers.ts';

useNewClass();

interface Trouble {
  readonly arises: () => unknown;
  /** The points that Bo would get. */
  readonly wouldGet: number;
  /** Part of the advice, and what a teacher does who follows it. */
  readonly advice: readonly [text: string, follow: () => unknown];
  readonly gets: number;
}

/** Only Go, old results, a whole term or `manual` show these, so they have tests of their own. */
type Elsewhere = 'manual-points' | 'no-tests' | 'unused-override' | 'needs-review' | 'term-days';

let downloadAgain: () => void;

const TROUBLES: Record<Exclude<HoldReason, Elsewhere>, Trouble> = {
  'internal-error': {
    arises: () => {
      toy.handIn('class/bo');
      runAs({
        script: ({ name }) => {
          if (name === 'bo') throw new Error('The disk is full.\n    at write (/lockstep/files.ts:1:1)');
          return 'pass';
        },
      });
    },
    wouldGet: 0,
    advice: ['Grade again', () => runAs({})],
    gets: 15,
  },
  interrupted: {
    arises: () => {
      toy.handIn('class/bo');
      const stop = new AbortController();
      runAs({ signal: stop.signal, script: ({ name }) => (name === 'bo' && stop.abort(), 'pass') });
    },
    wouldGet: 0,
    advice: ['Grade again', () => runAs({})],
    gets: 15,
  },
  'class-list': {
    arises: () => ['x1', 'x2'].forEach((name) => toy.handIn(`class/${name}`)),
    wouldGet: 0,
    advice: ['Correct the class list', () => roster('id,login', 'ann,ann', 'bo,x1', 'cy,x2')],
    gets: 15,
  },
  'unclear-owner': {
    arises: () => toy.handIn('class/nightowl'),
    wouldGet: 0,
    advice: ["submission's name", () => (remove('class/nightowl'), toy.handIn('class/bo_nightowl'))],
    gets: 15,
  },
  'several-submissions': {
    arises: () => ['bo', 'bo_final'].forEach((name) => toy.handIn(`class/${name}`)),
    wouldGet: 15,
    advice: ["out of the class's folder", () => remove('class/bo')],
    gets: 15,
  },
  missing: {
    arises: () => undefined,
    wouldGet: 0,
    advice: ['Download the submissions again', () => toy.handIn('class/bo')],
    gets: 15,
  },
  'broken-upload': {
    arises: async () => {
      toy.handIn('class/bo');
      await grade();
      toy.write('class/bo/toy.ts', 'export const');
      const engine = new ScriptedEngine([TOY], () => 'pass');
      const { buildSources } = engine;
      engine.buildSources = (sources, lab) =>
        buildSources(sources.name === 'bo' ? { ...sources, name: 'broken' } : sources, lab);
      runAs({ engine });
    },
    wouldGet: 0,
    advice: ['put it back', () => (toy.handIn('class/bo'), runAs({}))],
    gets: 15,
  },
  'outdated-download': {
    arises: async () => {
      toy.handIn('class/bo');
      underPenalty();
      reported(PUNCTUAL);
      await grade();
      reported('2026-10-03 10:00');
    },
    wouldGet: 12,
    advice: ["class list is this assignment's", () => reported(PUNCTUAL)],
    gets: 15,
  },
  unreadable: {
    arises: () => toy.write('class/bo.rar', 'text'),
    wouldGet: 0,
    advice: ['Replace the submission', () => (remove('class/bo.rar'), toy.handIn('class/bo'))],
    gets: 15,
  },
  'unclear-files': {
    arises: () => {
      toy.write('class/bo/toy.ts', 'export const n = 1;');
      toy.write('class/bo/toy_v2.ts', 'export const n = 2;');
      runAs({ script: failsTwo });
    },
    wouldGet: 10,
    advice: ['Leave only the files that count', () => remove('class/bo/toy_v2.ts')],
    gets: 10,
  },
  'out-of-time': {
    arises: () => {
      toy.handIn('class/bo');
      runAs({
        script: ({ name }) => (name === 'bo' && config.limits === undefined ? 'out-of-time' : 'pass'),
      });
    },
    wouldGet: 0,
    advice: ['Raise `seconds`', () => set({ limits: { seconds: 9000 } })],
    gets: 15,
  },
  'unfair-test': {
    arises: () => {
      toy.handIn('class/bo');
      const bundle = { name: 'worked', hash: 'hash of worked', js: '', map: '' };
      runAs({
        script: failsTwo,
        buildWorked: (_, { lab }) => Promise.resolve({ lab, bundle, takes: () => true }),
      });
    },
    wouldGet: 10,
    advice: ['under `award`', () => set({ labs: { toy: { award: ['toy/A/two'] } } })],
    gets: 15,
  },
  'unlike-go': {
    arises: () => {
      toy.handIn('class/bo');
      runAs({ script: ({ name, test }) => (name === 'bo' && test === 'toy/A/two' ? 'doubtful' : 'pass') });
    },
    wouldGet: 10,
    advice: ['Otherwise, override the total', () => overrides('bo,total,15,passes go test')],
    gets: 15,
  },
  draft: {
    arises: () => (toy.handIn('class/bo'), roster('id,status', 'ann,', 'bo,Draft (not submitted)')),
    wouldGet: 15,
    advice: ['override the total with 0', () => overrides('bo,total,0,only a draft')],
    gets: 0,
  },
  'marked-late': {
    arises: () => onCanvas('_LATE'),
    wouldGet: 15,
    advice: ['column "handed in"', () => underPenalty('bo,2026-10-03 10:00')],
    gets: 12,
  },
  'no-time': {
    arises: () => (toy.handIn('class/bo'), underPenalty()),
    wouldGet: 15,
    advice: ['column "handed in"', () => underPenalty(`bo,${PUNCTUAL}`)],
    gets: 15,
  },
  'disputed-lateness': {
    arises: () => onGradescope('00:00:00'),
    wouldGet: 10.5,
    advice: ['column "extension"', () => underPenalty('bo,,2026-10-04 23:59')],
    gets: 15,
  },
  'unknown-extensions': {
    arises: () => onGradescope(),
    wouldGet: 10.5,
    advice: ['"Download Grades"', () => onGradescope('68:01:00')],
    gets: 10.5,
  },
  'late-push': {
    arises: () => {
      toy.handIn('class/bo');
      roster(
        'username,datetime,submission_tag',
        'ann,,',
        'bo,2026-10-01T20:00:00Z,submit/2026-10-03T09-30-00Z-b1b2c3d',
      );
      underPenalty();
    },
    wouldGet: 15,
    advice: ['column "handed in"', () => underPenalty('bo,2026-10-03 09:30:00 UTC')],
    gets: 12,
  },
  'odd-date': {
    arises: () => (toy.handIn('class/bo'), underPenalty('bo,2025-10-03 10:00')),
    wouldGet: 15,
    advice: ['Correct the date', () => underPenalty('bo,2026-10-03 10:00')],
    gets: 12,
  },
  'clock-change': {
    arises() {
      toy.handIn('class/bo');
      underPenalty('bo,2026-10-04T09:30:00Z');
      set({ late: { due: '2026-10-03T20:00:00+10:00' } });
    },
    wouldGet: 13.5,
    advice: [
      'Set `zone`',
      () => set({ late: { due: '2026-10-03T20:00:00+10:00', zone: 'Australia/Sydney' } }),
    ],
    gets: 12,
  },
  'override-scope': {
    arises: () => (inTeam(), overrides('cy,total,3,did little')),
    wouldGet: 3,
    advice: ['column "scope"', () => overrides('cy,total,3,did little,student')],
    gets: 15,
  },
  'excessive-override': {
    arises: () => (toy.handIn('class/bo'), overrides('bo,toy/A/two,7,extra work')),
    wouldGet: 17,
    advice: ['column "bonus"', () => overrides('bo,toy/A/two,7,extra work,,yes')],
    gets: 17,
  },
  'outdated-override': {
    arises: async () => {
      toy.handIn('class/bo');
      runAs({ script: failsTwo });
      overrides('bo,total,13,complaint upheld');
      await grade();
      set({ labs: { toy: { award: ['toy/A/two'] } } });
    },
    wouldGet: 13,
    advice: ['Remove the override', () => overrides()],
    gets: 15,
  },
  'not-due': {
    arises: () => set({ late: { ...LATE, due: '2026-10-21 23:59:00', penaltyPerDay: 0 } }),
    wouldGet: 0,
    advice: ['after the deadline', () => (vi.setSystemTime('2026-10-22T00:00:00Z'), toy.handIn('class/bo'))],
    gets: 15,
  },
  'early-download': {
    arises: () => {
      runAs({ script: failsTwo });
      downloadAgain = downloadEarly('bergbo_102_7_toy.ts');
    },
    wouldGet: 10,
    advice: ['Download the submissions again', () => downloadAgain()],
    gets: 10,
  },
  excused: {
    arises: () => roster('id,status', 'ann,', 'bo,Excused'),
    wouldGet: 0,
    advice: ['override the total', () => overrides('bo,total,12,the average of his other labs')],
    gets: 12,
  },
};

type Reason = keyof typeof TROUBLES;
const REASONS = Object.keys(TROUBLES) as Reason[];
const UNFINISHED: readonly Reason[] = ['internal-error', 'interrupted'];
const UNOFFERED: readonly Reason[] = REASONS.filter(
  (reason) =>
    (TROUBLES[reason].wouldGet === 0 && reason !== 'missing' && reason !== 'broken-upload') ||
    reason === 'several-submissions',
);

/** Grades a class with this trouble, and returns its entry in the teacher's list. */
async function held(reason: Reason): Promise<HeldGroup | undefined> {
  await TROUBLES[reason].arises();
  const graded = await grade();
  expect(ofBo(graded)).toEqual([reason]);
  const group = groupHeld(graded.results.submissions).find((one) => one.reason === reason);
  const own = group?.grades.find(({ row }) => row.students?.some(({ id }) => id === 'bo'));
  expect(own?.row.points).toBe(TROUBLES[reason].wouldGet);
  return group;
}

test.each(REASONS)('a grade that is held as %s is settled by following its advice', async (reason) => {
  const [text, follow] = TROUBLES[reason].advice;
  expect((await held(reason))?.advice).toContain(text);
  follow();
  expect(ofBo(await grade())).toBe(TROUBLES[reason].gets);
});

test.each(REASONS.filter((reason) => !UNOFFERED.includes(reason)))(
  'a grade stays held as %s in a regrade, until its line is under accept',
  async (reason) => {
    const line = (await held(reason))?.accept;
    expect(ofBo(await grade())).toEqual([reason]);
    set({ accept: gradingSchema.shape.accept.parse(parse(line ?? '')) });
    expect(ofBo(await grade())).toBe(TROUBLES[reason].wouldGet);
  },
);

test.each(UNOFFERED)("the list doesn't offer to accept the points for %s", async (reason) => {
  expect((await held(reason))?.accept).toBeUndefined();
});

test.each(UNFINISHED)("the settings can't accept %s", (reason) => {
  expect(gradingSchema.shape.accept.safeParse({ [reason]: 'all' }).success).toBe(false);
});

test('the hold for an internal error has no stack trace', async () => {
  expect((await held('internal-error'))?.text).toBe('The disk is full.');
});

test("late work is held while the term's allowance depends on a held grade", async () => {
  set({ termLateDays: { days: 2, results: ['first', 'second'] } });
  onCanvas('_LATE');
  await grade({ out: 'first' });
  underPenalty('bo,2026-10-03 10:00');
  const graded = await grade({ out: 'second' });
  expect([ofBo(graded), rowOf(graded, 'ann').status]).toEqual([['term-days'], 'graded']);
  underPenalty('bo,2026-10-02 10:00');
  await grade({ out: 'first' });
  underPenalty('bo,2026-10-03 10:00');
  expect(ofBo(await grade({ out: 'second' }))).toBe(13.5);
});

test('a new late upload on Canvas is held until it has its own time', async () => {
  onCanvas('_LATE');
  underPenalty('bo,2026-10-02 10:00');
  expect([ofBo(await grade()), ofBo(await grade())]).toEqual([13.5, 13.5]);
  remove('class/bergbo_LATE_102_7_toy.ts');
  toy.write('class/bergbo_LATE_102_9_toy.ts');
  expect([ofBo(await grade()), ofBo(await grade())]).toEqual([['marked-late'], ['marked-late']]);
  underPenalty('bo,2026-10-03 10:00');
  expect(ofBo(await grade())).toBe(12);
});

test.each<[string, HoldReason]>([
  ['2026-10-01 10:00', 'marked-late'],
  ['2027-10-02 10:00', 'odd-date'],
])('late work on Canvas whose time is typed as %s is held as %s', async (time, reason) => {
  onCanvas('_LATE');
  underPenalty(`bo,${time}`);
  expect(ofBo(await grade())).toEqual([reason]);
});

test('work that an earlier grading had is held while the folder lacks it', async () => {
  toy.handIn('class/bo');
  expect(ofBo(await grade())).toBe(15);
  remove('class/bo');
  const gone = ['missing'];
  expect([ofBo(await grade()), ofBo(await grade())]).toEqual([gone, gone]);
  toy.handIn('class/bo');
  expect(ofBo(await grade())).toBe(15);
});

/** Writes Classroom 50's scores, with this time for Bo. */
function reported(time: string): void {
  roster('id,datetime,submission_tag', 'ann,,', `bo,${time},submit/a`);
}

test('old code is held if the platform lists a later time, but not if the teacher types one', async () => {
  toy.handIn('class/bo');
  underPenalty();
  reported(PUNCTUAL);
  expect(ofBo(await grade())).toBe(15);
  reported('2026-10-03 10:00');
  const outdated = ['outdated-download'];
  expect([ofBo(await grade()), ofBo(await grade())]).toEqual([outdated, outdated]);
  reported(PUNCTUAL);
  expect(ofBo(await grade())).toBe(15);
  underPenalty('bo,2026-10-03 10:00');
  expect(ofBo(await grade())).toBe(12);
});

test("a typed time is held once the platform's own time has moved", async () => {
  toy.handIn('class/bo');
  underPenalty(`bo,${PUNCTUAL}`);
  reported('2026-10-02 10:00');
  expect([ofBo(await grade()), ofBo(await grade())]).toEqual([15, 15]);
  reported('2026-10-03 10:00');
  expect([ofBo(await grade()), ofBo(await grade())]).toEqual([['marked-late'], ['marked-late']]);
  underPenalty('bo,2026-10-03 10:00');
  expect(ofBo(await grade())).toBe(12);
});

test("a late push with an early commit is held if the due date has next year's number", async () => {
  TROUBLES['late-push'].arises();
  roster(
    'username,datetime,submission_tag',
    'ann,,',
    'bo,2026-09-20T20:00:00Z,submit/2026-10-03T09-30-00Z-b1b2c3d',
  );
  set({ late: { ...LATE, due: '2027-10-01 23:59:00' } });
  expect(ofBo(await grade())).toEqual(['odd-date']);
});

test("a listed time that is the new upload's own settles it", async () => {
  const upload = (id: number, time: string): void => {
    toy.handIn(`class/submission_${id}`);
    const entry = `submission_${id}:\n  :submitters:\n  - :sid: bo\n  :created_at: ${time}:00.000000000 Z\n`;
    toy.write('class/submission_metadata.yml', entry);
  };
  upload(1, '2026-09-30 10:00');
  underPenalty(`bo,${PUNCTUAL}`);
  await grade();
  remove('class/submission_1');
  upload(2, PUNCTUAL);
  expect(ofBo(await grade())).toBe(15);
});

test('a typed time is held after a new attempt on Blackboard', async () => {
  toy.write('class/Lab_bo_attempt_2026-10-02-10-00-00_toy.ts');
  underPenalty(`bo,${PUNCTUAL}`);
  expect(ofBo(await grade())).toBe(15);
  toy.write('class/Lab_bo_attempt_2026-10-03-10-00-00_toy.ts');
  expect(ofBo(await grade())).toEqual(['marked-late']);
});

test("an override of the total doesn't answer an upload that the platform lists later", async () => {
  toy.handIn('class/bo');
  underPenalty();
  reported('2026-10-03 10:00');
  overrides('bo,total,13,complaint');
  expect(ofBo(await grade())).toBe(13);
  reported('2026-10-03 11:00');
  expect(ofBo(await grade())).toEqual(['outdated-download']);
});

test("work that Canvas marks as late is held if the due date has next year's number", async () => {
  onCanvas('_LATE');
  set({ late: { ...LATE, due: '2027-10-01 23:59:00' } });
  expect(ofBo(await grade())).toEqual(['odd-date']);
});

test('a row that an earlier version left for review is held', async () => {
  toy.write('class/bo.rar', 'text');
  const { results } = await grade();
  const old = JSON.parse(
    JSON.stringify(results, (key, value: unknown) => (key === 'holds' ? undefined : value)),
  ) as unknown;
  expect(ofBo({ results: parseResults(old) })).toEqual(['needs-review']);
});

test.each<[string, () => unknown, number]>([
  ['Canvas does not mark the work as late', () => onCanvas(''), 15],
  ['late work costs nothing', () => (onCanvas('_LATE'), set({ late: { ...LATE, penaltyPerDay: 0 } })), 15],
  ['the work earns nothing', () => (onCanvas('_LATE'), runAs({ script: () => 'late' })), 0],
  ['his extension is still running', () => (onCanvas('_LATE'), underPenalty('bo,,30')), 15],
  ['Gradescope counts the same late days', () => onGradescope('60:00:00'), 10.5],
  ['the teacher grants more than Gradescope', () => (onGradescope('68:01:00'), underPenalty('bo,,3')), 15],
  ['an override sets the total', () => (onCanvas('_LATE'), overrides('bo,total,9,by hand')), 9],
  ['he has only points by hand', () => (underPenalty(), overrides('bo,toy,9,oral exam')), 9],
  ['the graded files earn all points', () => (TROUBLES['unclear-files'].arises(), runAs({})), 15],
  ['every member has the override', () => (inTeam(), overrides('bo,total,3,copied', 'cy,total,3,copied')), 3],
  ['the override names the group', () => (inTeam(), overrides('team,total,3,copied')), 3],
])("Bo's grade is settled if %s", async (_, arrange, points) => {
  arrange();
  expect(ofBo(await grade())).toBe(points);
});

test('an earlier due date on Gradescope holds the work that it would make late', async () => {
  onGradescope('68:01:00');
  set({ late: { ...LATE, due: '2026-10-11 23:59:00' } });
  expect(rowOf(await grade(), 'bo').holds).toMatchObject([{ advice: expect.stringContaining('`due`') }]);
  set({ late: LATE });
  expect(ofBo(await grade())).toBe(10.5);
});

test.each([
  ['', 15],
  ['_LATE', ['marked-late']],
] as const)('a correction is as late as its upload "bergbo%s"', async (mark, outcome) => {
  onCanvas(mark);
  await grade();
  toy.write('mail/toy.ts', 'fixed');
  expect(ofBo(await grade({ paths: ['mail/toy.ts'], students: ['bo'] }))).toEqual(outcome);
});

test('the report opens with the held grades, and has no such list if all are settled', async () => {
  onCanvas('_LATE');
  const [top = ''] = renderReport((await grade()).results).split('Hardest tests');
  for (const text of [
    '1 grade is held',
    HOLD_REASONS['marked-late'].title,
    'Bo Berg (102)',
    'would get 15 of 15',
  ])
    expect(top).toContain(text);
  underPenalty('bo,2026-10-03 10:00');
  expect(renderReport((await grade()).results)).not.toContain('is held');
});

test('a due date with the wrong year holds all work in one group, until it is corrected', async () => {
  toy.handIn('class/bo');
  underPenalty('bo,2026-10-02 10:00');
  set({ late: { ...LATE, due: '2025-10-01 23:59:00' } });
  const groups = groupHeld((await grade()).results.submissions);
  expect(groups).toMatchObject([
    { reason: 'odd-date', advice: expect.stringContaining('`due`'), grades: [{}, {}] },
  ]);
  expect(groups[0]?.accept).toBeUndefined();
  set({ late: LATE });
  expect(ofBo(await grade())).toBe(13.5);
});

test("one member's extension covers the group", async () => {
  inTeam();
  underPenalty('bo,2026-10-03 10:00', 'cy,,2');
  expect(ofBo(await grade())).toBe(15);
});
