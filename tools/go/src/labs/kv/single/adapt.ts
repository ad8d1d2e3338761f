/* Part A for MIT's `kvsrv`. Its tests keep the lab's ids, but have scripts with MIT's interface and faults. */
import type original from '@lockstep/lab-kv';
import type { Cluster } from '@lockstep/lab-kv/cluster';
import type { KvObservation } from '@lockstep/lab-kv/seen';
import type { FailedRun, Finding } from '@lockstep/test-harness/explain';
import { labrpc } from '@lockstep/test-harness/faults';
import { Lcg } from '@lockstep/test-harness/services';
import { formatMs, type BootContext, type Test, type Violation } from '@lockstep/test-harness/suite';
import { yearNamed } from '../../../years.ts';
import { noCrash, unsupported, withStack } from '../../../run/judging.ts';
import { withKill } from '../../../run/kill.ts';
import { stuckHandler } from '../../../run/stuck-handler.ts';
import { timeLeft } from '../../../run/time-limit.ts';
import { eventually } from '../../../run/under-rule.ts';
import { rejectedRetry } from '../explain.ts';
import { linearizability } from '../history.ts';
import { programOn } from '../machines.ts';
import { freshRun } from '../run.ts';
import { Clients } from './clients.ts';
import { explainLock, explainResult } from './explain.ts';
import { oldValues } from './history.ts';
import { lockBasic, lockContention, lockInDoubt, lockUnreliable } from './lock-tests.ts';
import { memory } from './memory-test.ts';
import { aimedLoss, type Script, type SingleRun, type Stage } from './run.ts';
import { basic, concurrent, oneKey, outages, unreliable } from './store-tests.ts';
import { broken } from './words.ts';

type KvLab = typeof original;

const SCRIPTS = new Map<string, Script>([
  ['kv/A/basic', basic],
  ['kv/A/unreliable', unreliable],
  ['kv/A/one-key', oneKey],
  ['kv/A/duplicates', outages],
  ['kv/A/past-clients', memory],
  ['kv/A/lock-basic', lockBasic],
  ['kv/A/lock-contention', lockContention],
  ['kv/A/lock-unreliable', lockUnreliable],
  ['kv/A/lock-in-doubt', lockInDoubt],
  ['kv/A/worlds', concurrent],
]);

/** MIT limits the whole test. We limit only the time in which none returns, to at least this. */
const STALL_MS = 60_000;
const POLL_MS = 20;

/** The state of the current run. A child executes one run at a time. */
let run: SingleRun = freshRun();

/** Returns a test with its script for `kvsrv`, if it has one. */
export function singleTest(test: Test<Cluster>): Test<Cluster> | undefined {
  const script = SCRIPTS.get(test.id);
  const { world: _, situations: __, ...kept } = test;
  return (
    script && {
      ...kept,
      settings: { isAlone: true },
      network: () => aimedLoss(() => run),
      timeLimitMs: 3_600_000,
      plan: (draw) => draw.integer(0, 2 ** 31 - 1),
      run: (cluster, seed) =>
        withKill(cluster.world, run, () => play(cluster, script, seed as number), {
          // The tester of 2024 doesn't kill its kvsrv.
          isCourseTest: () => run.year.hasVersions,
        }),
    }
  );
}

/** Returns the lab's hooks for a run of `kvsrv`. */
export function singleLab(
  lab: KvLab,
): Pick<KvLab, 'judges' | 'boot'> & { explain(failed: FailedRun<KvObservation>): Finding[] } {
  return {
    judges(world) {
      run = freshRun();
      const labs = lab
        .judges(world)
        .filter(({ property }) => ['mutual exclusion', 'exactly once'].includes(property));
      return [noCrash(run), ...labs, ...linearizability(run), oldValues(run)];
    },
    boot(context) {
      run.year = yearNamed(context.exports['year']);
      const own = { ...context, exports: { program: context.exports['single'] } } as BootContext;
      if (context.role === 'client') run.clients = new Clients(own, run);
      const server = async (): Promise<object> => {
        const go = programOn(own, run);
        go.boot();
        await go.invoke('start');
        return { save: unsupported };
      };
      return lab.boot({
        ...context,
        exports: { default: { server, clerk: unsupported, lock: unsupported } },
      });
    },
    explain(failed) {
      const { property, kind } = failed.violation;
      const common = [...run.shared.warnings.explain(), ...stuckHandler(failed)];
      const isAboutLock = property === 'mutual exclusion' || (kind === 'liveness' && run.hasLocks === true);
      if (isAboutLock) return [...common, ...explainLock(failed)];
      if (property === 'wrong result' || kind === 'liveness') return [...common, ...explainResult(failed)];
      if (kind !== 'safety') return common;
      // With `isAlone`, the lab would expect the results of its own interface.
      const general = (lab.explainers ?? []).flatMap((one) => [...one({ ...failed, settings: {} } as never)]);
      return [...common, ...rejectedRetry(failed, run), ...general];
    },
  };
}

async function play(cluster: Cluster, script: Script, seed: number): Promise<void> {
  const { world } = cluster;
  const clients = await eventually(world, () => world.driver(cluster.at(0)) && run.clients, 1);
  // Only the world's script may change the network or enter the server, so the clerks' machine asks it to.
  const errands: (() => Promise<void>)[] = [];
  const outside = <T>(errand: () => Promise<T> | T): Promise<T> =>
    new Promise((resolve) => {
      errands.push(async () => {
        const result = await errand();
        await world.invoke(cluster.client(0), 'the test', () => resolve(result));
      });
    });
  const stage: Stage = {
    clients,
    random: new Lcg(seed),
    token: () => cluster.token(),
    loseMessages: () => outside(() => world.network.use(labrpc({ unreliable: true }))),
    heap: () => outside(() => heapOf(cluster)),
  };
  const task = await cluster.begin(cluster.client(0), 'the test', () => script(stage));
  while (!cluster.hasEnded(task)) {
    const [before, withinMs] = [run.answers, timeLeft(world, STALL_MS)];
    await world.until(() => cluster.hasEnded(task) || errands.length > 0 || run.answers > before, {
      withinMs,
      everyMs: POLL_MS,
      violation: () => stalled(clients, withinMs),
    });
    await errands.shift()?.();
  }
}

async function heapOf({ world }: Cluster): Promise<number> {
  const nodes = run.year.hasProcesses ? world.servers : world.nodes;
  const sizes: number[] = [];
  for (const node of nodes) {
    const go = run.servers.get(node);
    const measure = (): void => void go?.invoke<number>('heap').then((size) => sizes.push(size));
    await world.invoke(node, 'runtime.GC', measure);
  }
  await eventually(world, () => sizes.length === nodes.length, 1);
  return sizes.reduce((sum, size) => sum + size, 0);
}

function stalled({ waiting }: Clients, ms: number): Violation {
  const calls = [...waiting].slice(-3).map(({ what, sinceMs }) => `${what} (${formatMs(sinceMs)})`);
  const stack = [...run.servers.values()].flatMap((go) => go.blocked());
  return withStack(broken('progress/stalled', { seconds: ms / 1000, calls }, { kind: 'liveness' }), stack);
}
