import type { Violation } from '@lockstep/simulator/suite';
import { violationOf, type Findings, type Problem } from './audit.ts';
import { usersFrames } from './errors.ts';
import { withTraps } from './guard.ts';
import { countReturns } from './history.ts';
import { printIfInterrupted } from './keep-process.ts';
import { checkOptions, seedsOf } from './options.ts';
import { REAL_WORK } from './real-work.ts';
import { REAL_MACHINE, run, type Run, type RunChoice, type SimulationSpec } from './run.ts';
import { shrinkRun } from './shrink.ts';
import { SimulationFailure } from './simulation-failure.ts';
import type { SimulationOptions, Summary } from './types.ts';

/**
 * Runs a system and its script once for each seed. Rejects with a `SimulationFailure` at the first run that fails.
 *
 * The nodes run in this process. They aren't sandboxed, and they share their modules' variables with each other and
 * with later runs. Keep a node's state inside the function that starts it.
 */
export async function simulate<Server, Client = never, Input = never, Output = never, State = never>(
  options: SimulationOptions<Server, Client, Input, Output, State>,
): Promise<Summary> {
  const simulation = options as unknown as SimulationOptions;
  checkOptions(simulation);
  let escape: SimulationFailure | undefined;
  const onEscape = (seed: string, problem: Problem): void =>
    void (escape ??= unrepeatable(seed, problem, simulation));
  let stopWatching: (() => void) | undefined;
  const onRealWork = (seed: string, problem: Problem): void =>
    void (stopWatching ??= printIfInterrupted(() => unrepeatable(seed, problem, simulation).message));
  const findings: Findings = { warnings: new Map(), unused: new Set(options.intended), bindsClocks: false };
  try {
    const summary = await withTraps(() => runSeeds({ ...simulation, onEscape, onRealWork, findings }));
    for (const name of findings.unused)
      warn(`The option intended lists '${name}', but no seed had that problem.`);
    if (escape === undefined) return summary;
  } catch (error) {
    // Real work explains any other failure, but a report that caught it starting has the better line.
    if (escape === undefined || (error instanceof SimulationFailure && error.property === REAL_WORK))
      throw error;
  } finally {
    stopWatching?.();
    for (const problem of findings.warnings.values()) warn(describe(problem, simulation));
  }
  throw escape;
}

function warn(text: string): void {
  process.emitWarning(text, 'SimulationWarning');
}

function describe(problem: Problem, { intended }: SimulationOptions): string {
  return `${violationOf(problem, intended).message}\n${usersFrames(problem.origin)}`.trim();
}

async function runSeeds(spec: SimulationSpec): Promise<Summary> {
  const summary = { seeds: 0, events: 0, operations: 0 };
  let operationsDuringFaults = 0;
  const firstSeeds = new Map<string, string>();
  const cleared = new Set<string>();
  for (const seed of seedsOf(spec)) {
    const result = await passingRun(spec, seed, cleared);
    if (summary.seeds++ === 0) await repeat(spec, { seed }, result);
    summary.events += result.counters.events;
    summary.operations += countReturns(result.history);
    operationsDuringFaults += result.operationsDuringFaults;
    for (const name of result.audit.suspicions.keys()) firstSeeds.getOrInsert(name, seed);
    for (const name of result.audit.cleared) cleared.add(name);
  }
  for (const [confirmed, seed] of firstSeeds) {
    if (cleared.has(confirmed)) continue;
    if (spec.intended?.includes(confirmed)) spec.findings.unused.delete(confirmed);
    else await passingRun({ ...spec, confirmed, shrink: false }, seed);
  }
  if (spec.model !== undefined && summary.operations === 0)
    throw new Error('The model checked nothing, because no operation in cluster.record() returned.');
  return spec.faults ? { ...summary, operationsDuringFaults } : summary;
}

async function passingRun(spec: SimulationSpec, seed: string, cleared?: ReadonlySet<string>): Promise<Run> {
  const result = await run(spec, { seed });
  const { verdict, audit } = result;
  if (verdict.status === 'pass') return result;
  const isStuck = verdict.kind === 'liveness' || verdict.property.startsWith('no recovery of');
  const confirmed = audit.unserved;
  if (isStuck && confirmed !== undefined && spec.confirmed === undefined && !cleared?.has(confirmed))
    await passingRun({ ...spec, confirmed, shrink: false }, seed);
  throw await failureOf(spec, result, verdict);
}

/** The run depends on real time, so it has no recording and no page. */
function unrepeatable(seed: string, problem: Problem, options: SimulationOptions): SimulationFailure {
  const text = `Seed ${seed} failed: ${describe(problem, options)}`;
  return new SimulationFailure(text, { seed, property: problem.name, page: undefined });
}

async function repeat(
  simulation: SimulationSpec,
  choice: RunChoice,
  first: Pick<Run, 'traceHash' | 'verdict'>,
): Promise<Run> {
  const again = await run(simulation, choice);
  if (again.traceHash === first.traceHash && again.verdict.status === first.verdict.status) return again;
  // Only a recorded run calls `inspect()`.
  if (choice.record && again.verdict.status === 'fail' && again.verdict.property === REAL_MACHINE)
    return again;
  throw new Error(
    'The same seed gave two different runs. Does a variable outlive a run, perhaps in a library? Keep all state ' +
      'inside the functions server, client and script. If a module saves a global such as Date.now, import it ' +
      "with loadLibrary(() => import('name'))." +
      (first.verdict.status === 'fail' ? ` The first run failed: ${first.verdict.message}` : ''),
  );
}

async function failureOf(simulation: SimulationSpec, first: Run, violation: Violation): Promise<Error> {
  const { seed } = first;
  // Each further run would start the real work again, or spin on the clock.
  const shrunk =
    simulation.shrink === false || [REAL_WORK, REAL_MACHINE].includes(violation.property)
      ? undefined
      : await shrinkRun(simulation, first, violation);
  const recorded = await repeat(simulation, { seed, ...shrunk?.run, record: true }, shrunk?.result ?? first);
  // A passing test needn't load the viewer.
  const { report } = await import('./report.ts');
  return report(simulation.name ?? 'simulation', first, recorded);
}
