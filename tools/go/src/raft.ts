/* The run child's side: the Raft lab, adapted to a Go solution and to MIT's rules. */
import type { NodeId, RaftFactory } from '@lockstep/api';
import type original from '@lockstep/lab-raft';
import type { Cluster } from '@lockstep/lab-raft/cluster';
import type { RaftSeen } from '@lockstep/lab-raft/seen';
import type { Judge, ScriptWorld, Test } from '@lockstep/test-harness/suite';
import { failing, judged, noCrash, underRule } from './run/judging.ts';
import { RaftPeer, type Run } from './run/raft-peer.ts';
import { sizeInGob } from './run/state.ts';

type RaftLab = typeof original;
type World = Parameters<RaftLab['script']>[0];

/** The state of the current run. A child executes one run at a time. */
let run: Run;

/** The course's service does none of these things. */
const SETTINGS = { isStrict: false, changesData: false, repeatsSnapshots: false, startsNoOps: false };
/** These judges need to see every change of term when it happens. */
const NEEDS_STATUS = /^(?:term monotonicity|leader completeness|election needs a majority)$/;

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
      return [noCrash(run), ...lab.judges(world).map(lenient)];
    },
    boot(context) {
      const { program, edition } = context.exports as { program: string; edition: string };
      const ignoresOld = edition === '2021' && context.settings['snapshots'] === true;
      const fail = failing(run, context);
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
    spawn: (body) => world.spawn(() => body().catch((error: unknown) => judged(run, world, error))),
  };
  return Object.create(world, Object.getOwnPropertyDescriptors(own)) as World;
}

function adaptTest(test: Test<Cluster>): Test<Cluster> {
  return {
    ...underRule(test, () => run),
    settings: { ...test.settings, ...SETTINGS },
    world(plan) {
      const drawn = test.world?.(plan);
      return { ...drawn, settings: { ...drawn?.settings, ...SETTINGS } };
    },
  };
}
