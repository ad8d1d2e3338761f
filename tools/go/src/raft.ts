/* The run child's side: the Raft lab, adapted to a Go solution and to MIT's rules. */
import type { NodeId, RaftFactory } from '@lockstep/api';
import type original from '@lockstep/lab-raft';
import type { Cluster } from '@lockstep/lab-raft/cluster';
import type { RaftSeen } from '@lockstep/lab-raft/seen';
import { ViolationError } from '@lockstep/test-harness/suite';
import type { Judge, ScriptWorld, Test, Violation } from '@lockstep/test-harness/suite';
import { ruleOf } from './rules.ts';
import { RaftPeer, type Run } from './run/raft-peer.ts';
import { sizeInGob } from './run/state.ts';

type RaftLab = typeof original;
type World = Parameters<RaftLab['script']>[0];

/** The state of the current run. A child executes one run at a time. */
let run: Run & { failure?: Violation; advise?: (error: unknown) => void };

/** The course's service does none of these things. */
const SETTINGS = { isStrict: false, changesData: false, repeatsSnapshots: false, startsNoOps: false };
/** Go solutions poll, and MIT sets no limit on that. These limits only stop a runaway. */
const BUDGET = { events: 5_000_000, messages: 1_000_000, bytes: 2_000_000_000 };
/** These judges need to see every change of term when it happens. */
const NEEDS_STATUS = /^(?:term monotonicity|leader completeness|election needs a majority)$/;
const FAILED = 'go failed';

/** Adapts the lab. */
export function adapt(lab: RaftLab): RaftLab {
  return {
    ...lab,
    serverName: (index) => `s${index}`,
    parts: lab.parts.map((part) => ({ ...part, tests: part.tests.map(adaptTest) })),
    scenarios: (lab.scenarios ?? []).map(adaptTest),
    searched: (lab.searched ?? []).map(adaptTest),
    judges(world) {
      run = { terms: new Map(), servers: new Map(), hasMissedStatus: false };
      const own: Judge = {
        property: 'no crash',
        observe: ({ kind }) => (kind === FAILED ? run.failure : undefined),
      };
      return [own, ...lab.judges(world).map(lenient)];
    },
    boot(context) {
      const { program, edition } = context.exports as { program: string; edition: string };
      const ignoresOld = edition === '2021' && context.settings['snapshots'] === true;
      const fail = (violation: Violation): void => {
        run.failure = violation;
        context.observe({ kind: FAILED } as unknown as RaftSeen);
      };
      const factory: RaftFactory = (host, _peers, apply, options) =>
        new RaftPeer({
          ...options,
          program,
          host,
          servers: context.servers,
          run,
          apply,
          ignoresOld,
          fail,
        }).boot();
      const settings = { ...context.settings, ...(edition === '2020' ? { snapshots: false } : {}) };
      return lab.boot({ ...context, settings, exports: { default: factory } });
    },
    script: (world) => lab.script(adaptWorld(world)),
  };
}

function lenient(judge: Judge<RaftSeen>): Judge<RaftSeen> {
  return {
    ...judge,
    observe(seen, moment) {
      const violation = judge.observe(seen, moment);
      return run.hasMissedStatus && NEEDS_STATUS.test(violation?.property ?? '') ? undefined : violation;
    },
  };
}

function adaptWorld(world: World): World {
  const atCrash = new Map<NodeId, number>();
  const snapshotBytesOf = (node: NodeId): number =>
    world.driver(node)?.service.snapshotBytes ?? atCrash.get(node) ?? 0;
  const own: Pick<ScriptWorld, 'crash' | 'diskBytes' | 'spawn'> = {
    crash(node) {
      atCrash.set(node, snapshotBytesOf(node));
      world.crash(node);
    },
    diskBytes(node) {
      const { state = '', snapshot = '' } = run.servers.get(node)?.saved ?? {};
      // The lab subtracts the size of the service's snapshot.
      return sizeInGob(state) + (snapshot === '' ? 0 : snapshotBytesOf(node));
    },
    spawn: (body) => world.spawn(() => body().catch((error: unknown) => judged(world, error))),
  };
  return Object.create(world, Object.getOwnPropertyDescriptors(own)) as World;
}

function adaptTest(test: Test<Cluster>): Test<Cluster> {
  const limitMs = test.timeLimitMs ?? 120_000;
  const isSafetyOnly = ruleOf(test.id).use === 'safety';
  return {
    ...test,
    budget: { ...test.budget, ...BUDGET },
    settings: { ...test.settings, ...SETTINGS },
    timeLimitMs: isSafetyOnly ? 2 * limitMs : limitMs,
    world(plan) {
      const drawn = test.world?.(plan);
      return { ...drawn, settings: { ...drawn?.settings, ...SETTINGS } };
    },
    run: (cluster, plan) =>
      new Promise((resolve, reject) => {
        const { world } = cluster;
        if (isSafetyOnly) {
          run.advise = (error) => (advise(world, error) ? resolve() : reject(error as Error));
          void world.sleep(limitMs).then(resolve);
        }
        test
          .run(cluster, plan)
          .then(resolve, (error: unknown) => judged(world, error))
          .catch(reject);
      }),
  };
}

/** Handles an error of the script. It becomes advice, or is thrown again with the goroutines that are blocked. */
async function judged(world: World, error: unknown): Promise<void> {
  if (run.advise !== undefined) {
    run.advise(error);
    // The run ends now, and the script must not go on meanwhile.
    return new Promise(() => undefined);
  }
  const violation = ViolationError.violationOf(error);
  if (violation?.kind !== 'liveness') throw error;
  const stack = world.servers.flatMap((node) => blockedOn(world, node)).join('\n');
  throw stack === '' ? error : new ViolationError(Object.assign({}, violation, { stack }));
}

function blockedOn(world: World, node: NodeId): string[] {
  return world.isUp(node) ? (run.servers.get(node)?.blocked() ?? []) : [];
}

/** Records a failure of the script as advice, or returns false. Code that never sends is safe, but earns nothing. */
function advise(world: World, error: unknown): boolean {
  const violation = ViolationError.violationOf(error);
  if (violation === undefined || world.counters().calls === 0) return false;
  world.note(violation.message);
  world.bound(`advice: ${violation.property}`, 1, {});
  return true;
}
