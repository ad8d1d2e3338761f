/* Presents a user's system to the simulator as a lab with one test. */
import type { Host, NodeId } from '@lockstep/api';
import { runSimulation } from '@lockstep/simulator/node';
import {
  OWN_PART,
  type BootContext,
  type Lab,
  type RunOptions,
  type RunResult,
} from '@lockstep/simulator/suite';
import { Audit, type Findings, type Problem } from './audit.ts';
import { auditedHost, contentAuditor, type HostWatch } from './audited-host.ts';
import { Boot } from './boot.ts';
import { brief } from './brief.ts';
import { SimulatedCluster } from './cluster.ts';
import { usersFrames } from './errors.ts';
import { forwardingRejections } from './forward-rejections.ts';
import { dateOffsets, type Machine } from './globals/functions.ts';
import { guarded, isSimulating, runOn } from './guard.ts';
import { keepingProcess } from './keep-process.ts';
import { OpenRejections } from './open-rejections.ts';
import { REAL_WORK, realWork, takeRealWork, watchingRealWork } from './real-work.ts';
import { findBadPrefix, type BadPrefix, type Entry } from './history.ts';
import { nodesOf, TEST, testOf } from './scenario.ts';
import type { SimulationOptions } from './types.ts';

const LAB = { id: 'simulation', title: '', entry: '', contract: '', reference: '', layers: [] };

/** The property of a call such as `fs.readFile()`. */
export const REAL_MACHINE = 'real machine';

/** A user's test, and what its runs share. */
export interface SimulationSpec extends SimulationOptions {
  /** Called if real work resumes a node's code. That can happen after its run has ended. */
  readonly onEscape: (seed: string, problem: Problem) => void;
  /** Called as soon as code starts real work that isn't intended. */
  readonly onRealWork?: (seed: string, problem: Problem) => void;
  readonly findings: Findings;
  /** A suspicion that no seed has cleared. It fails the run. */
  readonly confirmed?: string;
}

/** Changes a run, based on an earlier execution of it. */
interface Hindsight {
  readonly badPrefix?: BadPrefix;
  /** See {@link OpenRejections}. */
  readonly skippedCrash?: number;
}

/** Selects a run, and what to keep of it. */
export type RunChoice = Pick<
  RunOptions,
  'seed' | 'plan' | 'overrides' | 'maxEvents' | 'record' | 'recordChoices'
>;

/** A finished run. */
export interface Run extends RunResult {
  readonly history: readonly Entry[];
  readonly operationsDuringFaults: number;
  readonly audit: Audit;
  readonly suspectCrashes: number;
  /** Lines about the nodes' last states, and the calls that hadn't returned. */
  readonly lastStates: readonly string[];
  /** The first exception of the script or a node that nothing caught. */
  readonly thrown: unknown;
}

/** Executes one run. If its history isn't linearizable, the run ends at the first impossible result. */
export async function run(spec: SimulationSpec, choice: RunChoice): Promise<Run> {
  const { bindsClocks } = spec.findings;
  const whole = await execute(spec, choice, {});
  if (spec.findings.bindsClocks !== bindsClocks) return run(spec, choice);
  for (let skippedCrash = 1; skippedCrash <= whole.suspectCrashes; skippedCrash++) {
    const spared = await execute(spec, choice, { skippedCrash });
    if (spared.verdict.status === 'fail' && spared.verdict.kind === 'crash') return spared;
  }
  const badPrefix = spec.model && findBadPrefix(spec.model, whole.history);
  if (badPrefix === undefined) return whole;
  const shorter = await execute(spec, choice, { badPrefix });
  if (shorter.verdict.status === 'fail') return shorter;
  // The operation returned after the script had ended.
  return { ...shorter, verdict: { ...badPrefix.violation, status: 'fail', atMs: shorter.simulatedMs } };
}

async function execute(
  spec: SimulationSpec,
  choice: RunChoice,
  { badPrefix, skippedCrash }: Hindsight,
): Promise<Run> {
  let cluster: SimulatedCluster | undefined;
  let thrown: unknown;
  const audit = new Audit(spec, choice.record === true);
  const machines = new Map<NodeId, Machine>();
  const rejections = new OpenRejections(audit, skippedCrash);
  const noteActivity = (node: NodeId, origin?: Error): void => {
    if (!isSimulating() && !audit.isIntended(REAL_WORK))
      spec.onEscape(choice.seed, realWork(node, origin ?? new Error('resumed')));
  };
  const { servers, clients } = nodesOf(spec);
  const offsets = dateOffsets(choice.seed, [...servers, ...clients]);
  const lab: Lab<Boot, SimulatedCluster> = {
    ...LAB,
    parts: [{ id: OWN_PART, title: '', tests: [testOf(spec, audit)] }],
    extraNodes: () => clients.map((id) => ({ id, role: 'client' })),
    boot: (context) =>
      start(spec, context, machines, offsets.get(context.host.id) ?? 0, {
        audit,
        needsAnswers: Boolean(spec.faults),
        noteActivity: (origin) => noteActivity(context.host.id, origin),
        onCall: (method) => cluster?.onCall?.(context.host.id, method),
      }),
    sample(boot) {
      boot.showState();
      cluster?.checkInvariants();
    },
    judges: () => [],
    script(world) {
      audit.world = world;
      return (cluster = new SimulatedCluster(world, spec, { audit, rejections, badPrefix, noteActivity }));
    },
  };
  const result = await runSimulation({
    ...choice,
    ...watchers(audit, rejections, machines, (problem) => spec.onRealWork?.(choice.seed, problem)),
    contentListener: contentAuditor(audit),
    lab: lab as Lab,
    test: TEST,
    inspect: choice.record === true,
    implementation: { name: '', instantiate: () => ({}), describeStack: usersFrames },
    testFrames(error) {
      thrown ??= error;
      // Only a report needs the lines, and source maps are slow.
      return { stack: choice.record ? usersFrames(error) : '', isThrower: false };
    },
  });
  // An unhandled rejection is noticed seconds later, when the states have changed.
  const hasStates = choice.record && result.verdict.status === 'fail' && result.verdict.kind !== 'crash';
  const lastStates = cluster && hasStates ? statesOf(cluster) : [];
  const { suspectCrashes } = rejections;
  const { history = [], operationsDuringFaults = 0 } = cluster ?? {};
  const verdict = verdictOf(result, audit);
  return { ...result, verdict, history, operationsDuringFaults, audit, suspectCrashes, thrown, lastStates };
}

function verdictOf({ verdict, simulatedMs }: RunResult, { crash }: Audit): Run['verdict'] {
  return verdict.status === 'pass' && crash ? { ...crash, status: 'fail', atMs: simulatedMs } : verdict;
}

async function start(
  { server, client = server }: SimulationOptions,
  context: BootContext,
  machines: Map<NodeId, Machine>,
  dateOffsetMs: number,
  watch: Omit<HostWatch, 'isAlive'>,
): Promise<Boot> {
  const { audit, noteActivity } = watch;
  const { id, clock, random } = context.host;
  const onUse = (): void => void (audit.usesGlobals = true);
  const machine = { clock, random, bootMs: clock.now(), dateOffsetMs, onUse };
  machines.set(id, machine);
  runOn(machine);
  let boot: Boot | undefined;
  const isAlive = (): boolean => boot !== undefined && audit.world?.driver(context.host.id) === boot;
  const host = auditedHost(context.host, { ...watch, isAlive });
  const get = (_: Host, key: keyof Host): unknown => {
    if (boot === undefined) audit.lastHostUse.set(host.id, audit.here());
    return host[key];
  };
  const given = audit.isRecorded ? new Proxy(host, { get }) : host;
  const node = await (context.role === 'server' ? server : client)(given, context.servers);
  noteActivity();
  return (boot = new Boot(node, context, machine, audit));
}

/** Reports any use of the real machine, with the node whose event it was. */
function watchers(
  audit: Audit,
  rejections: OpenRejections,
  machines: ReadonlyMap<NodeId, Machine>,
  onRealWork: (problem: Problem) => void,
): Pick<RunOptions, 'guard' | 'onNodeEvent' | 'afterEvent'> {
  const where = (): string => (audit.node === undefined ? 'In the script' : `On ${audit.node}`);
  const uncaught = (error: unknown): void =>
    audit.end(
      { kind: 'crash', property: 'no crash', message: `${where()}, nothing caught ${brief(error)}` },
      error,
    );
  const refused = (error: Error): void => {
    const message = `${where()}, ${error.message}`;
    audit.end({ kind: 'crash', property: REAL_MACHINE, message }, error);
    // A condition may have asked a node that reads the time. If so, a second execution gets further.
    audit.findings.bindsClocks = true;
  };
  return {
    guard(slice) {
      rejections.listen();
      forwardingRejections(() =>
        guarded(() => keepingProcess(() => watchingRealWork(slice), uncaught), refused),
      );
    },
    onNodeEvent(node) {
      audit.node = node;
      runOn(machines.get(node));
    },
    afterEvent() {
      runOn(undefined);
      const work = takeRealWork();
      if (work !== undefined) {
        const problem = realWork(audit.node, work.origin, work.kind);
        if (!audit.isIntended(REAL_WORK)) onRealWork(problem);
        audit.report(problem);
      }
      audit.node = undefined;
      return true;
    },
  };
}

function statesOf({ world, pending, bends }: SimulatedCluster): string[] {
  return world.nodes.flatMap((id) => {
    const state = world.isUp(id) ? world.driver(id)?.state() : 'down';
    const clock = bends.has(id) ? `its clock is bent by ${brief(bends.get(id))}` : undefined;
    const calls = [...pending]
      .filter((call) => call.id === id)
      .map(({ label }) => `${label} hasn't returned`);
    return [state, clock, ...new Set(calls)].filter(Boolean).map((text) => `${id}: ${text}`);
  });
}
