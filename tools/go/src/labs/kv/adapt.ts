/* The run child's side: the key/value lab, adapted to a Go solution and to MIT's rules. */
import type { KvImplementation } from '@lockstep/api';
import type original from '@lockstep/lab-kv';
import type { Driver } from '@lockstep/lab-kv/boot';
import type { Cluster } from '@lockstep/lab-kv/cluster';
import type { FailedRun } from '@lockstep/test-harness/explain';
import { labrpc } from '@lockstep/test-harness/faults';
import type { BootContext, DrawnWorld, Test, Violation } from '@lockstep/test-harness/suite';
import { namingPauses } from '../../pauses/explain.ts';
import { withRaceJudge } from '../../races/check.ts';
import { raiseDoubt, withDoubts } from '../../run/doubts.ts';
import { withOwnFiles } from '../../run/own-files.ts';
import { vocabulary } from '../../run/vocabulary.ts';
import { yearNamed } from '../../years.ts';
import { noCrash, NOT_IMPLEMENTED, unsupported } from '../../run/judging.ts';
import { stuckHandler } from '../../run/stuck-handler.ts';
import { withStubHints, withoutSnapshots } from '../../run/unstarted-work.ts';
import { loseMessagesAsInYear, withFailureRule } from '../../run/under-rule.ts';
import { say } from '../../run/words.ts';
import { checkBasics, checkFirstPuts } from './basics.ts';
import { Clerks } from './clerks.ts';
import { CourseCluster, MinorityCluster, SLOW_MS, withoutCopies } from './cluster.ts';
import { rejectedRetry, savedEntries, twoLeaders } from './explain.ts';
import { linearizability } from './history.ts';
import { checkSizes, checkSpeed, LAGGING, sendLargeSnapshot, MAX_RAFT_STATE, useOneKey } from './limits.ts';
import { startServer } from './machines.ts';
import { rejections } from './remarks.ts';
import { Group } from './rsm/group.ts';
import { lastCalls, Replica, Tally } from './rsm/replica.ts';
import { isOfRsm, RSM_PART, RSM_TESTS, type RsmTest } from './rsm/tests.ts';
import { RSM } from './rsm/words.ts';
import { rules } from './rules.ts';
import { freshRun, type StoreRun } from './run.ts';
import { singleLab, singleTest } from './single/adapt.ts';
import { isSingle } from './single/rules.ts';
import { broken } from './single/words.ts';

type KvLab = typeof original;

/** The counterparts of MIT's `GenericTest`. */
const STORMS = /^kv\/[BC]\/(?:basic|unreliable|partitions|power-failure|recover|everything)/;

/** Our scripts for the tests that time each operation, as MIT's do. */
const TIMED: Readonly<Record<string, (cluster: Cluster, run: StoreRun) => Promise<void>>> = {
  'kv/B/speed': checkSpeed,
  'kv/C/speed': checkSpeed,
  'kv/C/snapshot-size': useOneKey,
};

/** The state of the current run. A child executes one run at a time. */
let run = freshRun();
/** Set in a test of `rsm`. */
let tally: Tally | undefined;

/** Adapts the lab. */
export function adapt(lab: KvLab): KvLab {
  const [single, replicated] = [singleLab(lab), replicatedLab(lab)];
  let isAlone = false;
  let absence: Violation | undefined;
  const adapted: KvLab = {
    ...replicated,
    explainers: [
      (failed) => (isAlone ? single.explain(failed) : []),
      ...(replicated.explainers ?? []).map(
        (explain): typeof explain =>
          (failed) =>
            isAlone ? [] : explain(failed),
      ),
    ],
    judges(world) {
      isAlone = world.settings['isAlone'] === true;
      tally = world.settings['hasCounter'] === true ? new Tally() : undefined;
      absence = undefined;
      return [
        { property: 'not implemented', observe: () => absence },
        ...(isAlone ? single : replicated).judges(world),
      ];
    },
    boot(context) {
      if ((isAlone ? 'single' : tally ? 'rsm' : 'program') in context.exports)
        return (isAlone ? single : replicated).boot(context);
      absence = tally
        ? RSM.broken('not implemented/package', {}, NOT_IMPLEMENTED)
        : broken('not implemented/package', { name: isAlone ? 'kvsrv' : 'kvraft' }, NOT_IMPLEMENTED);
      context.observe({ kind: 'misused', what: absence.message });
      return new Promise(() => undefined);
    },
  };
  return withDoubts(withOwnFiles(withRaceJudge(namingPauses(withStubHints(adapted))), packageOf));
}

function replicatedLab(lab: KvLab): KvLab {
  return {
    ...lab,
    waitsForHandlers: true,
    traceHints: {
      ...lab.traceHints,
      vocabulary,
      unbegun: () => ({
        find: (ended) => withoutSnapshots(run, ended, tally ? 'R/snapshot' : 'C/snapshot-size'),
      }),
    },
    explainers: [
      (failed: FailedRun) => twoLeaders(failed),
      () => run.shared.warnings.explain(),
      (failed: FailedRun) => rejectedRetry(failed, run),
      savedEntries,
      lastCalls,
      stuckHandler,
      ...(lab.explainers ?? []),
    ],
    serverName: (index) => `s${index}`,
    parts: [
      ...lab.parts.map((part) => ({
        ...part,
        tests: part.tests.map((test) => singleTest(test) ?? adaptTest(test)),
      })),
      { ...RSM_PART, tests: RSM_TESTS.map(rsmTest) },
    ],
    searched: (lab.searched ?? []).map(adaptTest),
    judges(world) {
      run = freshRun();
      const labs = lab.judges(world).filter(({ property }) => property !== 'linearizability');
      return [noCrash(run), ...labs, ...linearizability(run), rejections(run)];
    },
    boot(context) {
      run.year = yearNamed(context.exports['year']);
      // Our observations differ from the lab's in their outputs.
      const own = context as BootContext;
      const exports = { default: implementationOn(own) };
      const layer = (): Record<string, unknown> => ({
        default: () => startServer(own, run, tally && new Replica(own, run, tally).go),
      });
      if (context.role !== 'client') return lab.boot({ ...context, exports, layer });
      // The judges see the calls of the Go clerks, instead of the operations that the lab asks for.
      const { show: _, ...unseen } = context;
      return lab.boot({ ...unseen, exports, observe: () => undefined });
    },
  };
}

/** The Go program starts its own Raft, so the lab sees the whole server as the Raft below an empty store. */
function implementationOn(context: BootContext): KvImplementation {
  const clerks = context.role === 'client' ? new Clerks(context, run) : undefined;
  return {
    async server(_host, _peers, { raft = unsupported }) {
      await raft(() => undefined, {});
      return { save: unsupported };
    },
    clerk: () => clerks?.make() ?? unsupported(),
    lock: unsupported,
  };
}

function adaptTest(test: Test<Cluster>): Test<Cluster> {
  const timed = TIMED[test.id];
  const ours: Test<Cluster> = {
    ...test,
    ...adaptWorld({ ...test, settings: { ...test.settings, isTimed: timed !== undefined } }),
    world: (plan) => adaptWorld(test.world?.(plan) ?? {}),
  };
  return withFailureRule<Driver, Cluster>(ours, {
    rules,
    current: () => run,
    checkBasics: (world, needs) => checkBasics(new CourseCluster(world, run, true), run, needs),
    async play(world, plan) {
      const isMinority = test.id === 'kv/B/minority';
      if (isMinority) await loseMessagesAsInYear(world, run, false);
      const cluster = new (isMinority ? MinorityCluster : CourseCluster)(world, run, test.general === true);
      run.checksLeader = isMinority && run.year.hasProcesses;
      if (timed === undefined)
        raiseDoubt((violation) =>
          isCutShort(violation, world.now) ? say('other operations', {}) : undefined,
        );
      await (timed?.(cluster, run) ?? test.run(cluster, plan));
      if (test.id.endsWith(LAGGING)) await sendLargeSnapshot(cluster);
      await checkSizes(cluster, run, test.id);
      if (!run.year.hasVersions) return;
      if (test.id === 'kv/B/basic') await checkFirstPuts(cluster, run);
      run.checksRejections = STORMS.test(test.id);
    },
  });
}

/** True if the test's time ran out while the store was answering. MIT's clerks stop after a time, and ours may not. */
function isCutShort({ phrase }: Violation, nowMs: number): boolean {
  return phrase?.id === 'go/progress/time limit' && nowMs - run.latestAnswerMs < SLOW_MS;
}

function rsmTest({ script, maxLogBytes, ...described }: RsmTest): Test<Cluster> {
  const settings = { hasCounter: true, clients: 0, ...(maxLogBytes && { maxLogBytes }) };
  return withFailureRule<Driver, Cluster>(
    { ...described, points: 0, servers: 3, settings, network: () => labrpc(), run: unsupported },
    {
      rules,
      current: () => run,
      checkBasics: unsupported,
      play(world) {
        const group = new Group(world, run, tally ?? unsupported());
        // The scripts check results themselves, so shrinking must not leave out any of their steps.
        return world.uncut(() => group.start().then(() => script(group)));
      },
    },
  );
}

/** `isDrawn` would add a judge that forbids leases, and MIT's servers never forget a clerk. */
function adaptWorld({ servers, network, disk, settings = {} }: DrawnWorld): DrawnWorld {
  const { isDrawn: _, maxClerks: __, maxLogBytes, ...kept } = settings;
  return {
    ...(servers === undefined ? {} : { servers }),
    ...(disk === undefined ? {} : { disk }),
    ...(network === undefined ? {} : { network: () => withoutCopies(network()) }),
    settings: { ...kept, ...(maxLogBytes === undefined ? {} : { maxLogBytes: MAX_RAFT_STATE }) },
  };
}

/** See `Solution.testFolders`. */
function packageOf(test: string): string | undefined {
  if (isSingle(test)) return test.includes('/lock-') ? 'lock' : 'single';
  return isOfRsm(test) ? 'rsm' : undefined;
}
