import { readSolution } from '@lockstep/cli/labs/stored';
import { readFiles } from '@lockstep/cli/system/read-files';
import { workedSteps } from '@lockstep/handouts/worked-solution';
import { applyBug, parseBug } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { createHash } from 'node:crypto';
import { join } from 'node:path';

type Files = Readonly<Record<string, string>>;

/** Ten students. The shares are our assumption, and come from no real class. */
const MIX = [
  'finished',
  'mistaken',
  'finished',
  'half-finished',
  'finished',
  'mistaken',
  'finished',
  'half-finished',
  'finished',
  'unstarted',
] as const;

/** One piece of work to hand in. */
interface Work {
  /** Where the code comes from, such as a step or a stored mistake. */
  readonly origin: string;
  readonly files: Files;
}

/** A student of a drawn class. */
export interface Student extends Work {
  readonly name: string;
  readonly kind: (typeof MIX)[number];
}

/** Returns a number that depends only on the seed and the name. */
export function drawnNumber(seed: string, name: string): number {
  return createHash('sha256').update(`${seed} ${name}`).digest().readUInt32BE();
}

/** Draws a class from the code in the checkout at `root`. No two students hand in the same code. */
export function drawClass(root: string, lab: LabInfo, size: number, seed: string): Student[] {
  const pools = poolsOf(root, lab);
  return Array.from({ length: size }, (_, i) => {
    const kind = MIX[i % MIX.length] ?? 'finished';
    const name = `student${String(i + 1).padStart(3, '0')}`;
    const work = pools[kind][drawnNumber(seed, name) % pools[kind].length];
    if (work === undefined) throw new Error(`${lab.id} has no ${kind} code.`);
    // The grader runs identical code only once.
    const entry = `${work.files[lab.entry]}\nexport const author = '${name}';\n`;
    return { name, kind, origin: work.origin, files: { ...work.files, [lab.entry]: entry } };
  });
}

function poolsOf(root: string, lab: LabInfo): Record<Student['kind'], Work[]> {
  const folder = join(root, 'labs', lab.id);
  const solution = readSolution(folder);
  const steps = workedSteps(solution).map(({ id, after }) => ({ origin: `step ${id}`, files: after }));
  const whole = steps.at(-1)?.files ?? {};
  const unparsable = { ...whole, [lab.entry]: `${whole[lab.entry]}\n}` };
  return {
    finished: [{ origin: 'worked solution', files: whole }, ...correctExamples(root, lab)],
    mistaken: Object.entries(readFiles(join(folder, 'steps/mistakes'))).flatMap(([path, text]) =>
      withMistake(whole, path, text),
    ),
    'half-finished': steps.slice(Math.floor(steps.length / 4), Math.ceil((3 * steps.length) / 4)),
    unstarted: [
      { origin: 'starter', files: solution.starter },
      { origin: 'syntax error', files: unparsable },
    ],
  };
}

function correctExamples(root: string, { id }: LabInfo): Work[] {
  const folder = join(root, 'examples/submissions', id);
  const { submissions = {} } = JSON.parse(readFiles(folder)['expected.json'] ?? '{}') as {
    submissions?: Record<string, Record<string, { points: unknown }>>;
  };
  return Object.entries(submissions)
    .filter(([, labs]) => labs[id]?.points === 'all')
    .map(([name]) => ({ origin: name, files: readFiles(join(folder, name)) }));
}

/** A mistake is stored for its own step's code, so it may not fit the finished solution. */
function withMistake(files: Files, path: string, text: string): Work[] {
  const bug = parseBug(text, path);
  if (bug.changes.some(({ file, find }) => files[file]?.split(find).length !== 2)) return [];
  return [{ origin: bug.id, files: Object.fromEntries(applyBug(bug, new Map(Object.entries(files)))) }];
}
