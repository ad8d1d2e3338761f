import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundleOf, readSubmission, runJob } from '@lockstep/test-harness/runner';
import type { BuildOutcome, Bundle, Job, JobOutcome, LabInfo } from '@lockstep/test-harness/runner';
import { bundleOwnSources } from '../../../../test-harness/runner/src/bundle/bundle.ts';
import { runChild } from '../../../../test-harness/runner/src/process/child-process.ts';
import { labIn } from '../../../../test-harness/runner/src/run/labs.ts';
import { withIdleChild } from '../../../../test-harness/runner/test/run/kept-children.ts';

/**
 * True if every attack also runs without its defence. That control shows that the attack is real. Changes to Lockstep
 * don't affect it, so a normal run has just one control per defence.
 */
export const isFull = process.env['LOCKSTEP_FULL'] === '1';

/** The folder of the attacks. */
export const ATTACKS = join(dirname(fileURLToPath(import.meta.url)), '../fixtures/attacks');

/** Loads a target lab, or one of its variants by folder. */
export function attackLab(folder = 'relay'): Promise<LabInfo> {
  return labIn(join(ATTACKS, folder));
}

/** Creates a temporary folder. */
export function temporaryFolder(): string {
  return mkdtempSync(join(tmpdir(), 'lockstep-attack-'));
}

/** Reads and bundles a folder's `relay.ts` as a submission, in this process. */
export async function buildHere(path: string): Promise<BuildOutcome> {
  const read = await readSubmission({ name: 'submission', path });
  return read.ok ? bundleOwnSources(read.sources, 'relay.ts', { name: 'submission', debug: false }) : read;
}

/** Bundles an attack as a submission. None of these crashes the bundler, so no child process is needed. */
export async function bundleAttack(
  code: string,
  more: Readonly<Record<string, string>> = {},
  entry = 'relay.ts',
): Promise<Bundle> {
  const files = new Map([[entry, code], ...Object.entries(more)]);
  const sources = { name: 'attack', root: '/', files, unread: new Map<string, string>() };
  const built = await bundleOwnSources(sources, entry, { name: 'attack', debug: false });
  if (!built.ok) throw new Error(String(built.message));
  return built.bundle;
}

/** A lower layer for attacks on the layer above it. */
export function raftThatDoesNothing(): Promise<Bundle> {
  const code = `export default () => ({ start() {}, status: () => ({ term: 0, isLeader: false }), snapshot() {} });`;
  return bundleAttack(code, {}, 'raft.ts');
}

/** Runs an attack on a lab in this folder, as the grader would. Attacks may share a child process. */
export async function runWalled(
  bundle: Bundle,
  more: Partial<Job> = {},
  folder = 'relay',
): Promise<JobOutcome> {
  const lab = await attackLab(folder);
  const runs = [{ test: 'relay/A/handover', seed: '1' }];
  const job = { lab, implementation: bundle, layers: {}, runs, ...more };
  return withIdleChild((keeper) => runJob(job, () => undefined, { keeper }));
}

/** Kind and property of the first run's failure, or `pass`. */
export function verdictOf({ rows: [row], internalError }: JobOutcome): string {
  if (internalError !== undefined || row === undefined) return internalError ?? 'nothing';
  return row.verdict.status === 'pass' ? 'pass' : `${row.verdict.kind}: ${row.verdict.property}`;
}

/** The outcome of a program outside the JavaScript sandbox. Its first line of output is the verdict. */
export interface NaiveRun {
  readonly hasStarted: boolean;
  readonly verdict: unknown;
}

/**
 * Runs an attack without the JavaScript sandbox or any of our limits.
 *
 * @param patienceMs how long it may run once it has started.
 */
export async function runNaively(bundle: Bundle, patienceMs = 600_000): Promise<NaiveRun> {
  const script = await bundleOf({
    name: 'naive',
    source: `import ${JSON.stringify(join(ATTACKS, 'naive-child.ts'))};`,
  });
  let verdict: unknown;
  let hasStarted = false;
  const patience = new AbortController();
  await runChild({
    script,
    nodeFlags: [],
    input: JSON.stringify({ js: bundle.js, test: 'relay/A/handover', seed: '1' }),
    onLine: (line) => {
      const message = JSON.parse(line) as { started?: true; verdict?: { status?: unknown } };
      if (message.started === true && !hasStarted) {
        hasStarted = true;
        setTimeout(() => patience.abort(), patienceMs).unref();
      }
      verdict ??= message.verdict?.status;
    },
    dataMb: 4000,
    maxLineBytes: 1 << 20,
    signal: patience.signal,
  });
  return { hasStarted, verdict };
}

/** Does `work` for each item, two at a time. */
export async function forEach<T>(items: readonly T[], work: (item: T) => Promise<void>): Promise<void> {
  const left = [...items];
  const worker = async (): Promise<void> => {
    for (let item = left.shift(); item !== undefined; item = left.shift()) await work(item);
  };
  await Promise.all([worker(), worker()]);
}
