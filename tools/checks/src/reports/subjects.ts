import { readCatalogue } from '@lockstep/cli/labs/catalogue';
import { DEFAULT_SEEDS } from '@lockstep/cli/terminal/seed-option';
import { engine, localSeed, ReferenceCache, type LoadedImplementation } from '@lockstep/runs';
import type { Files } from '@lockstep/handouts/files';
import { applyBug, type Bug } from '@lockstep/test-harness/load';
import { readReference, type LabInfo, type TestInfo } from '@lockstep/test-harness/runner';
import { everyTestOf } from '@lockstep/test-harness/vitest';
import { readLessons, withMistake } from '../solutions/lessons.ts';
import { Trials } from '../solutions/trials.ts';
import { changedLines, type Place } from './places.ts';

/** A test must catch its bug within this many seeds. */
const BUG_SEEDS = 3;

/** A general test picks its faults at random, so it gets as many seeds as in grading. */
const GENERAL_BUG_SEEDS = 10;

/** A stored mistake or bug. */
export interface Subject {
  /** `STEP/ID` for a mistake, and `bugs/ID` for a bug. */
  readonly id: string;
  /** The runs that may catch it, in the order in which to try them. */
  readonly runs: readonly { readonly test: TestInfo; readonly seed: string }[];
  /** The properties that it may break. If a mistake lists none, it may break any. */
  readonly breaks: readonly string[];
  readonly load: () => Promise<FaultyCode>;
}

/** The code with a mistake or a bug in it. */
interface FaultyCode {
  readonly loaded: LoadedImplementation;
  readonly files: Files;
  /** The lines of `files` that the mistake wrote. */
  readonly changed: readonly Place[];
}

/** Lists a lab's mistakes in the order of its steps, and then its bugs. Nothing is built until it's loaded. */
export function subjectsOf(labs: readonly LabInfo[], lab: LabInfo): Subject[] {
  const trials = new Trials(engine, labs, lab);
  const references = new ReferenceCache(engine, labs);
  const mistakes = readLessons(lab).lessons.flatMap((lesson) =>
    lesson.mistakes.map((mistake): Subject => ({
      id: `${lesson.id}/${mistake.id}`,
      runs: runsFor(mistake, lesson.tests, DEFAULT_SEEDS),
      breaks: mistake.breaks,
      load: async () => {
        const files = withMistake(lesson, mistake);
        return { loaded: await trials.load(files), files, changed: changedLines(lesson.after, files) };
      },
    })),
  );
  const tests = everyTestOf(lab);
  const isCaughtByGeneralTest = ({ caughtBy }: Bug): boolean =>
    tests.some(({ id, general }) => id === caughtBy && general === true);
  const bugs = readCatalogue(lab).map(({ bug }): Subject => ({
    id: `bugs/${bug.id}`,
    runs: runsFor(bug, tests, isCaughtByGeneralTest(bug) ? GENERAL_BUG_SEEDS : BUG_SEEDS),
    breaks: bug.breaks,
    load: () => loadBug(references, lab, bug),
  }));
  return [...mistakes, ...bugs];
}

function runsFor({ caughtBy }: Bug, tests: readonly TestInfo[], seeds: number): Subject['runs'] {
  const catching = tests.filter(({ id }) => id === (caughtBy ?? id));
  return Array.from({ length: seeds }, (_, i) =>
    catching.map((test) => ({ test, seed: localSeed(i) })),
  ).flat();
}

async function loadBug(references: ReferenceCache, lab: LabInfo, bug: Bug): Promise<FaultyCode> {
  const sources = readReference(references.lab(bug.layer ?? lab.id));
  const files = applyBug(bug, sources.files);
  const built = await sources.bundleWith(`reference + ${bug.id}`, files);
  if (!built.ok) throw new Error(String(built.message));
  const { bundle } = built;
  const correct = await references.load(lab);
  const patched =
    bug.layer === undefined ? { bundle } : { layers: { ...correct.layers, [bug.layer]: { bundle } } };
  return {
    loaded: { ...correct, ...patched },
    files: Object.fromEntries(files),
    changed: changedLines(Object.fromEntries(sources.files), Object.fromEntries(files)),
  };
}
