/* Plays a teacher, who does the things of a term in any order. `LOCKSTEP_SEEDS` sets the number of sequences. */
import * as fc from 'fast-check';
import { afterAll, test, vi } from 'vitest';
import { Desk } from './desk.ts';
import { Grading } from './grading.ts';
import type { Stop } from './interruption.ts';
import { FILES, LINES, Publishing } from './publishing.ts';
import { LABS, STUDENTS } from './world.ts';

vi.mock('node:fs', async (original) => {
  const [fs, { stoppable }] = [await original<typeof import('node:fs')>(), await import('./interruption.ts')];
  const { writeFileSync, renameSync, rmSync } = fs;
  return {
    ...fs,
    writeFileSync: stoppable(writeFileSync),
    renameSync: stoppable(renameSync),
    rmSync: stoppable(rmSync),
  };
});
vi.mock('node:child_process', async (original) => {
  const real = await original<typeof import('node:child_process')>();
  const spawnSync = (file: string, args: string[], options: object): unknown =>
    args.some((arg) => arg.endsWith('prepare.ts')) ? { status: 0 } : real.spawnSync(file, args, options);
  return { ...real, spawnSync };
});
vi.mock('../../src/commands/course/edition.ts', async (original) => {
  const real = await original<typeof import('../../src/commands/course/edition.ts')>();
  const packEdition: typeof real.packEdition = async (_, ...rest) =>
    real.packEdition((await import('./world.ts')).PACKAGE, ...rest);
  return { ...real, packEdition };
});
vi.mock('../../src/commands/course/handouts.ts', async (original) => ({
  ...(await original<object>()),
  STUDENT_PAGES: [],
}));
vi.mock('../../src/labs/work-settings.ts', async (original) => ({
  ...(await original<object>()),
  refreshTypes: () => undefined,
}));
vi.mock('../../src/labs/imported-labs.ts', () => ({ importedLabs: () => [] }));
vi.mock('../../src/grading/baseline.ts', () => ({ baselineOf: () => ({ known: [], given: [] }) }));
vi.mock('../../src/commands/results/questions.ts', () => ({
  findQuestions: async (...given: Parameters<typeof import('./world.ts').findQuestions>) =>
    (await import('./world.ts')).findQuestions(...given),
}));
vi.mock('@lockstep/viewer', async (original) => ({ ...(await original<object>()), renderRunPage: () => '' }));

// Test files share a process, so reset the modules before and after this one.
vi.hoisted(() => vi.resetModules());
afterAll(() => {
  vi.doUnmock('node:fs');
  vi.doUnmock('node:child_process');
  vi.doUnmock('../../src/commands/course/edition.ts');
  vi.doUnmock('../../src/commands/course/handouts.ts');
  vi.doUnmock('../../src/labs/work-settings.ts');
  vi.doUnmock('../../src/labs/imported-labs.ts');
  vi.doUnmock('../../src/grading/baseline.ts');
  vi.doUnmock('../../src/commands/results/questions.ts');
  vi.doUnmock('@lockstep/viewer');
  vi.resetModules();
});

const { engine } = await import('@lockstep/runs');
Object.assign(engine, (await import('./world.ts')).engine);

interface Teacher {
  readonly desk: Desk;
  readonly grading: Grading;
  readonly course: Publishing;
}

/** Draws an action. It prints as its name and arguments, so that a failing sequence reads as a story. */
function action<T extends unknown[]>(
  weight: number,
  name: string,
  choices: { [K in keyof T]: fc.Arbitrary<T[K]> },
  act: (teacher: Teacher, ...chosen: T) => unknown,
): fc.WeightedArbitrary<(teacher: Teacher) => unknown> {
  const arbitrary = fc.tuple<T>(...choices).map((chosen) =>
    Object.assign((teacher: Teacher) => act(teacher, ...chosen), {
      [fc.toStringMethod]: () => `\n${name} ${JSON.stringify(chosen)}`,
    }),
  );
  return { weight, arbitrary };
}

const oneOf = fc.constantFrom;
const rarely = <T>(some: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> =>
  fc.oneof({ weight: 3, arbitrary: fc.constant(undefined) }, { weight: 1, arbitrary: some });
const lab = oneOf(...LABS, 'one', 'two');
const student = oneOf(...STUDENTS);
const stop = (writes: number): fc.Arbitrary<Stop | undefined> =>
  rarely(fc.record({ by: oneOf('Ctrl-C', 'kill'), after: fc.nat(writes) }));
const change = fc.record(
  { due: oneOf(7, 9, 11, 12), points: oneOf(15, 20), penalty: oneOf(0, 25, 50, 100), ceiling: oneOf(0, 40) },
  { requiredKeys: [] },
);
const override = fc.option(
  fc.record({ of: oneOf('total', 'lab'), points: oneOf(0, 12), outOf: oneOf(undefined, 20) }),
  {
    nil: undefined,
  },
);

const SETTINGS = [
  action(5, 'change a lab', [lab, change], ({ desk: { model } }, id, some) =>
    model.labs.set(id, { ...model.settingsOf(id), ...some }),
  ),
];
const GRADING = [
  action(8, 'grade', [lab, rarely(student), stop(24)], ({ grading }, ...how) => grading.grade(...how)),
  action(1, 'grade into another folder', [lab], ({ grading }, id) => grading.tryOut(id)),
  action(
    3,
    'drop or award a test',
    [lab, oneOf('drop', 'award', undefined)],
    ({ desk: { model } }, id, remedy) => model.labs.set(id, { ...model.settingsOf(id), remedy }),
  ),
  action(2, 'answer a complaint', [lab, student], ({ grading }, ...how) => grading.answer(...how)),
  action(1, 'dry run', [lab], ({ grading }, id) => grading.dryRun(id)),
  action(2, 'export', [lab, stop(1)], ({ grading }, ...how) => grading.export(...how)),
  action(2, 'oral', [lab, rarely(student), oneOf(1, 2, 3), stop(30)], ({ grading }, ...how) =>
    grading.oral(...how),
  ),
  action(2, 'override', [lab, student, override], ({ desk }, id, name, to) =>
    desk.model.overrides.set(`${id} ${name}`, to),
  ),
  action(2, 'extend', [lab, student, fc.nat(3)], ({ desk }, id, name, days) =>
    desk.model.extensions.set(`${id} ${name}`, days),
  ),
  action(1, 'give late days', [rarely(student), fc.nat(5)], ({ desk: { model } }, name, days) =>
    name === undefined ? (model.days = days) : model.extra.set(name, days),
  ),
];
const REWRITING = action(4, 'rewrite the settings', [oneOf(true, true, false)], ({ desk }, hasAssignments) =>
  Object.assign(desk.model, { hasAssignments }),
);
const PUBLISHING = [
  action(8, 'update', [rarely(lab), oneOf(true, true, false), stop(16)], ({ course }, ...how) =>
    course.update(...how),
  ),
  action(
    4,
    'edit a handout',
    [oneOf('one', 'one', 'two'), oneOf(...LINES), fc.boolean()],
    ({ course }, ...how) => course.editHandout(...how),
  ),
  action(1, 'add to a file', [oneOf(...FILES)], ({ course }, path) => course.append(path)),
  action(1, 'delete a file', [oneOf(...FILES)], ({ course }, path) => course.delete(path)),
  action(1, 'remove a lab', [lab], ({ course }, id) => course.removeLab(id)),
  action(2, 'resolve the conflicts', [fc.boolean()], ({ course }, takesOurs) => course.resolve(takesOurs)),
];

/** Most sequences stay with one side of the work, because a fault needs several actions of that side. */
const sequences = fc.oneof(
  ...[GRADING, [...GRADING, REWRITING], PUBLISHING, [...GRADING, ...PUBLISHING]].map((actions) =>
    fc.array(fc.oneof(...SETTINGS, ...actions), { maxLength: 30, size: 'max' }),
  ),
);

const numRuns = Number(process.env['LOCKSTEP_SEEDS'] ?? 80);

test('a term in any order gives the same grades and handouts, and loses nothing', async () => {
  const property = fc.property(sequences, async (actions) => {
    const desk = new Desk();
    const teacher = { desk, grading: new Grading(desk), course: new Publishing(desk) };
    try {
      for (const act of actions) await act(teacher);
    } finally {
      desk.clear();
    }
  });
  await fc.assert(property, { seed: Number(process.env['LOCKSTEP_SEED'] ?? 1), numRuns });
});
