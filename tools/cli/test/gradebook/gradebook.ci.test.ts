/*
 * Draws whole terms on each platform. Every exported cell must be right, and following each hold's advice must settle
 * it. `LOCKSTEP_SEEDS` sets the number of terms for each platform, and `LOCKSTEP_SEED` draws others.
 */
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { makeRow } from '../../../grader/test/helpers.ts';
import { term as world } from '../teacher/quick-courses.ts';
import { ASSIGNMENTS, Term, TESTS, type Assignment, type Student, type Team } from './deserved.ts';
import { PLATFORMS, type PlatformName } from './platforms.ts';
import { SLIPS, type Slip } from './slips.ts';
import { Teacher } from './teacher.ts';

const { engine, testsOf } = await import('@lockstep/runs');
const SEED = Number(process.env['LOCKSTEP_SEED'] ?? 1);
const LAST_DAY_OF_TERM = 9;

beforeAll(() => {
  vi.useFakeTimers({ toFake: ['Date'] });
  const built = (name: string) =>
    Promise.resolve({ ok: true as const, bundle: { name, hash: name, js: '', map: '' } });
  const reached = testsOf(world.raft).flatMap(({ situations }) => Object.keys(situations));
  vi.spyOn(engine, 'buildReference').mockImplementation(() => built('reference'));
  vi.spyOn(engine, 'buildSources').mockImplementation(({ files }) =>
    built([...files.values()].join().trim()),
  );
  vi.spyOn(engine, 'runIdentity').mockResolvedValue('scripted');
  // A submission's text says which of its assignment's two tests it passes.
  vi.spyOn(engine, 'runJob').mockImplementation(async ({ runs, implementation }, onRow) => {
    const [, ...passes] = /upload\d+ = \[(\w+), (\w+)/.exec(implementation.name) ?? [];
    const placeOf = (id: string) =>
      Object.values(TESTS)
        .flat()
        .findIndex((one) => one === id) % 2;
    const rows = runs.map(({ test: id, seed }) =>
      makeRow(id, seed, passes[placeOf(id)] === 'false' ? 'late' : { reached }),
    );
    rows.forEach(onRow);
    return { rows };
  });
});
afterAll(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Draws one of `rare` with that percentage, and otherwise `usual`. */
const mostly = <T>(usual: T, percent: number, ...rare: T[]) =>
  fc.oneof(
    { weight: 100 - percent, arbitrary: fc.constant(usual) },
    { weight: percent, arbitrary: fc.constantFrom(...rare) },
  );

/** Draws a team, with a percentage for each trouble. */
function teamWith(percent: number) {
  const work = fc.record({
    passes: fc.tuple(mostly(true, 20, false), mostly(true, 40, false)),
    day: mostly<number | 'never'>(-1, percent * 2, 0, 1, 2, 4, 'never'),
    extraDays: mostly(0, percent, 1, 3),
  });
  return fc.record({
    isPair: mostly(false, percent, true),
    isNamesake: mostly(false, percent, true),
    lab1: work,
    lab2: work,
  });
}

type DrawnTeam = ReturnType<typeof teamWith> extends fc.Arbitrary<infer T> ? T : never;

function teamsOf(drawn: readonly DrawnTeam[], platform: PlatformName): Team[] {
  const letters = (number: number) =>
    String(number).replace(/\d/g, (digit) => 'abcdefghij'.charAt(Number(digit)));
  const studentOf = (number: number, named = number): Student => ({
    id: String(5000 + number),
    login: `u${letters(number)}x`,
    first: 'Ana',
    last: `Li${letters(named)}`,
  });
  const uploadsOf = ({ passes, day }: DrawnTeam['lab1']) => (day === 'never' ? [] : [{ passes, day }]);
  return drawn.map(({ isPair, isNamesake, lab1, lab2 }, number) => ({
    number,
    members: [
      studentOf(2 * number, isNamesake ? Math.max(0, 2 * number - 2) : undefined),
      ...(isPair && PLATFORMS[platform].hasGroups ? [studentOf(2 * number + 1)] : []),
    ],
    uploads: { lab1: uploadsOf(lab1), lab2: uploadsOf(lab2) },
    extraDays: { lab1: lab1.extraDays, lab2: lab2.extraDays },
  }));
}

const actionArbitrary = fc.record({
  kind: fc.constantFrom(
    'grade',
    'grade',
    'export',
    'export',
    'wait',
    'settle',
    'uphold',
    'uphold, then award',
    'award',
    'edit by hand',
    'ease the penalty',
    'resubmit',
    'slip',
    'slip',
    'slip',
  ),
  slip: fc.constantFrom(...(Object.keys(SLIPS) as Slip[])),
  assignment: mostly<Assignment>('lab1', 20, 'lab2'),
  student: fc.nat(9),
  isThorough: mostly(true, 30, false),
});

type Action = typeof actionArbitrary extends fc.Arbitrary<infer T> ? T : never;

/**
 * An export follows each action. A teacher who isn't thorough doesn't grade before it, or doesn't import it. After a
 * complaint or a slip, the teacher exports both before and after grading.
 */
async function act(teacher: Teacher, action: Action): Promise<void> {
  const { kind, slip, assignment, student: nth, isThorough } = action;
  if (kind === 'uphold, then award') {
    for (const step of ['uphold', 'award'] as const) await act(teacher, { ...action, kind: step });
    return;
  }
  const { term } = teacher;
  const student = term.students[nth % term.students.length] as Student;
  if (kind === 'wait') term.today += 1 + (nth % 3);
  if (kind === 'edit by hand') teacher.editByHand(student, assignment, nth + 0.37);
  if (kind === 'resubmit') teacher.resubmit(student, assignment);
  if (kind === 'slip') await teacher.slip(slip, assignment, student);
  if (kind === 'award') term.decisions[assignment].isAwarded = true;
  if (kind === 'ease the penalty') term.decisions[assignment].penalty = 5;
  if (teacher.hasCourse && (kind === 'award' || kind === 'ease the penalty')) await teacher.publish();
  if (kind === 'settle') teacher.settle(assignment, (await teacher.grade(assignment)) ?? new Map());
  const complains = kind === 'uphold' && term.workOf(term.teamOf(student), assignment) !== undefined;
  if (complains) {
    teacher.desks[assignment].correctSlip();
    teacher.uphold(student, assignment, 2, isThorough ? 'student' : '');
  }
  const isChecked = complains || kind === 'slip';
  if (isChecked) await teacher.export(assignment, true);
  if (isChecked || kind === 'grade' || (isThorough && kind !== 'export')) await teacher.grade(assignment);
  await teacher.export(assignment, kind !== 'export' || isThorough);
}

/** Works through the held grades until none is left, and imports the export. Returns those that were held at first. */
async function finish(teacher: Teacher, assignment: Assignment): Promise<Student[]> {
  let held = await teacher.grade(assignment);
  if (held === undefined) return [];
  const first = [...held.keys()];
  for (let round = 0; round < 4 && held !== undefined && held.size > 0; round++) {
    teacher.settle(assignment, held);
    held = await teacher.grade(assignment);
  }
  expect(held).toEqual(new Map());

  const { students } = teacher.term;
  const { cells, editedByHand } = teacher.desks[assignment];
  const isWrong = (one: Student) =>
    !(Math.abs((cells.get(one) ?? NaN) - (teacher.rightCell(one, assignment) ?? NaN)) < 0.01);
  const output = await teacher.export(assignment, true);
  if (teacher.noticesSlip(assignment, output)) return finish(teacher, assignment);
  // After a change that was never imported, the export can't rule out that somebody undid it.
  const unclear = /wasn't imported.*/.exec(output)?.[0] ?? '';
  const asked = students.filter(
    (one) => isWrong(one) && !editedByHand.has(one) && unclear.includes(one.last),
  );
  if (asked.length > 0) await teacher.export(assignment, true, asked);
  expect(students.filter(isWrong), output).toEqual([]);
  return first;
}

const NAMES = Object.keys(PLATFORMS) as PlatformName[];

test.for(NAMES)(
  'on %s, each exported cell is right, and the advice settles each held grade',
  async (platform) => {
    const property = fc.property(
      fc.array(teamWith(25), { minLength: 3, maxLength: 5 }),
      fc.constantFrom(20, 100),
      fc.constantFrom(-1, 0, 1, 4),
      fc.boolean(),
      fc.array(actionArbitrary, { minLength: 2, maxLength: 6 }),
      async (teams, maximum, today, hasCourse, actions) => {
        const teacher = new Teacher(new Term(teamsOf(teams, platform), today), platform, maximum);
        if (hasCourse) await teacher.publish();
        await teacher.grade('lab1');
        await teacher.export('lab1', true);
        for (const action of actions) await act(teacher, action);
        teacher.term.today = Math.max(teacher.term.today, LAST_DAY_OF_TERM);
        for (const assignment of ASSIGNMENTS) await finish(teacher, assignment);
        teacher.clear();
      },
    );
    const numRuns = Number(process.env['LOCKSTEP_SEEDS'] ?? 4);
    await fc.assert(property, {
      seed: SEED + NAMES.indexOf(platform),
      numRuns,
      endOnFailure: true,
    });
  },
);

test.for(NAMES)(
  'on %s, a class of 150 with ordinary troubles is settled in three steps at most',
  async (platform, { annotate }) => {
    const drawn = await fc.sample(fc.noBias(teamWith(5)), { seed: SEED, numRuns: 150 });
    const teacher = new Teacher(new Term(teamsOf(drawn, platform), LAST_DAY_OF_TERM), platform, 100);
    await teacher.publish();
    const held = await finish(teacher, 'lab1');
    await annotate(
      `${held.length} of ${teacher.term.students.length} held, settled in ${teacher.steps} steps`,
    );
    expect(teacher.steps).toBeLessThanOrEqual(3);
    teacher.clear();
  },
);
