/* The run child's side: the Raft lab, adapted to a Go solution and to MIT's rules. */
import type { NodeId, RaftFactory } from '@lockstep/api';
import type { Cluster } from '@lockstep/lab-raft/cluster';
import type { Driver } from '@lockstep/lab-raft/driver';
import type { RaftObservation, CommandRejected } from '@lockstep/lab-raft/seen';
import {
  ViolationError,
  type BootContext,
  type Judge,
  type Lab,
  type ScriptWorld,
  type Test,
  type Violation,
} from '@lockstep/test-harness/suite';
import { factsOf, restartOf } from '@lockstep/test-harness/explain';
import type { Explainer, FailedRun, Finding } from '@lockstep/test-harness/explain';
import { yearNamed } from '../../years.ts';
import { namingPauses } from '../../pauses/explain.ts';
import { withRaceJudge } from '../../races/check.ts';
import { withDoubts } from '../../run/doubts.ts';
import { withOwnFiles } from '../../run/own-files.ts';
import { advise, noCrash, withOverriddenMembers, type GoFailed } from '../../run/judging.ts';
import { SNAPSHOT } from '../../run/server.ts';
import { withStubHints, withoutSnapshots } from '../../run/unstarted-work.ts';
import { eventually, loseMessagesAsInYear, withFailureRule } from '../../run/under-rule.ts';
import { vocabulary } from '../../run/vocabulary.ts';
import { say } from '../../run/words.ts';
import { ClusterWithAnyTerms, CourseCluster } from './cluster.ts';
import { NO_OP_RULES, type NoOpRule } from './no-ops.ts';
import { RaftPeer } from './peer.ts';
import { rules } from './rules.ts';
import { freshRun, type RaftRun, type SlowStart } from './run.ts';

type World = ScriptWorld<Driver>;

/** The result of a {@link SlowStart}, in the form in which the lab would have observed it at `sinceMs`. */
interface Late {
  readonly kind: 'late';
  readonly seen: RaftObservation;
  readonly sinceMs: number;
}

type Seen = RaftObservation | GoFailed | Late;

/** The state of the current run. A child executes one run at a time. */
let run = freshRun();
const current = (): RaftRun => run;

/** MIT allows 120 s. Our tests of part D have a long last round. */
const TIME_LIMIT_MS = { usual: 120_000, snapshots: 150_000 };
const RESTARTS_ALL = ['raft/D/snapshot-all-crash', 'raft/D/snapshot-init'];
/** These need an agreement while a killed server is down, and after another one has restarted. */
const NEEDS_SILENCE = ['raft/C/persist-2', 'raft/C/persist-3'];
/** These crash a server after each of its writes in turn. MIT has no such test. */
const BETWEEN_SAVES = ['raft/E/vote-and-term', 'raft/E/log-in-pieces', 'raft/E/snapshot-in-pieces'];

/** The course's service does none of these things. */
const SETTINGS = { isStrict: false, changesData: false, repeatsSnapshots: false, startsNoOps: false };
/** These judges need to see every change of term when it happens. */
const NEEDS_STATUS = /^(?:term monotonicity|leader completeness|election needs a majority)$/;

/** Adapts the lab. */
export function adapt(lab: Lab<Driver, Cluster, RaftObservation>): Lab<Driver, Cluster, Seen> {
  const adapted: Lab<Driver, Cluster, Seen> = {
    ...lab,
    waitsForHandlers: true,
    traceHints: {
      ...lab.traceHints,
      vocabulary,
      unbegun: (world) => ({
        find(ended) {
          const unsaved = lab.traceHints?.unbegun?.(world).find(ended);
          return unsaved
            ? { ...unsaved, sentence: say('no Save', {}) }
            : withoutSnapshots(run, ended, 'D/snapshot-basic');
        },
      }),
    },
    explainers: [
      () => run.shared.warnings.explain(),
      blameGetState,
      unsavedSnapshot,
      ...(lab.explainers ?? []).map(unlessTermsAreShifted),
    ],
    serverName: (index) => `s${index}`,
    parts: lab.parts.map((part) => ({ ...part, tests: part.tests.map(adaptTest) })),
    scenarios: (lab.scenarios ?? []).map(adaptTest),
    searched: (lab.searched ?? []).map(adaptTest),
    judges(world) {
      run = freshRun(world.settings['noOps'] as NoOpRule | undefined);
      return [noCrash(run), ...lab.judges(world).map(lenient)];
    },
    boot(context) {
      run.year = yearNamed(context.exports['year']);
      const hasSnapshots = run.year.hasSnapshots && context.settings['snapshots'] === true;
      const factory: RaftFactory = (host, _peers, apply, options) =>
        new RaftPeer({ ...options, context, host, run, apply, hasSnapshots }).boot();
      const settings = { ...context.settings, snapshots: hasSnapshots };
      const observe = (seen: RaftObservation): void => {
        if (seen.kind !== 'refused' || run.slowStart === undefined) context.observe(seen);
        else observeLate(context, seen, run.slowStart);
      };
      return lab.boot({ ...context, observe, settings, exports: { default: factory } });
    },
    script: (world) => new CourseCluster(adaptWorld(world), current),
  };
  return withDoubts(withOwnFiles(withRaceJudge(namingPauses(withStubHints(adapted)))));
}

/**
 * The lab takes a slow call of `Start` for a rejection. We hold that back, and report an acceptance later. A leader
 * that is deposed during the call may return false although it has appended the command, and no test of MIT's minds.
 */
function observeLate(context: BootContext<Seen>, rejection: CommandRejected, slow: SlowStart): void {
  const sinceMs = context.worldMs?.() ?? 0;
  slow.onOver = () => {
    const { result } = slow;
    if (result === undefined) return;
    const status = { term: result.term, isLeader: true };
    context.observe({ kind: 'late', seen: { ...rejection, ...result, kind: 'proposed', status }, sinceMs });
  };
  if (slow.isOver) slow.onOver();
}

/** From outside, a wrong `GetState` looks like a leader that never steps down. */
function blameGetState({ violation }: FailedRun): Finding[] {
  return violation.phrase?.id === 'raft/election safety/kept'
    ? [{ evidence: [say('asks GetState', {})] }]
    : [];
}

/** A server that skips entries after a restart may have had no snapshot to deliver. */
function unsavedSnapshot(failed: FailedRun): Finding[] {
  const { phrase, node = '' } = failed.violation;
  const boot = restartOf(failed, node);
  if (phrase?.id !== 'raft/apply order/first' || boot === undefined) return [];
  const saved = factsOf(failed, 'wrote')
    .filter((write) => write.node === node && (write.durableMs ?? Infinity) <= boot.atMs)
    .flatMap(({ entries }) => entries)
    .findLast(([key]) => key.endsWith(SNAPSHOT));
  if (saved?.[1] !== undefined || factsOf(failed, 'gap').length > 0) return [];
  return [{ summary: say('no snapshot at boot', { node }), events: [boot] }];
}

/** The lab's explainers compare the terms that it has seen with those in the RPCs, which have no `termOffset`. */
function unlessTermsAreShifted(explain: Explainer<never>): Explainer<never> {
  return (failed) => (run.termOffset === 0 ? explain(failed) : []);
}

function lenient(judge: Judge<RaftObservation>): Judge<Seen> {
  return {
    ...judge,
    observe(seen, moment) {
      // The other judges assume that nothing happens between a call of `start` and its result.
      if (seen.kind === 'late')
        return judge.property === 'validity'
          ? judge.observe(seen.seen, { ...moment, atMs: seen.sinceMs })
          : undefined;
      const violation = seen.kind === 'go failed' ? undefined : judge.observe(seen, moment);
      return violation === undefined || isExcused(violation, judge, seen) ? undefined : violation;
    },
  };
}

function isExcused(
  { property, node, events }: Violation,
  judge: Judge<RaftObservation>,
  seen: Seen,
): boolean {
  if (property === 'validity' && seen.kind === 'applied') return run.noOps.has(seen.command);
  // This judge also demands that a leader's indexes have no gaps.
  if (judge.property === 'leader completeness' && property === 'contract')
    return run.hasMissedStart || run.noOps.allowsGaps;
  // The course's disk is synchronous, so a leader that persists its role can safely go on after a restart.
  if (property === 'election safety' && node !== undefined && events?.[0]?.node === node)
    return 'term' in seen && run.resumed.get(node) === seen.term;
  return run.hasMissedStatus && NEEDS_STATUS.test(property);
}

function adaptWorld(world: World): World {
  return withOverriddenMembers(world, {
    async invoke<Result>(node: NodeId, name: string, body: (driver: Driver) => Result) {
      const call: { slow?: SlowStart | undefined; driver?: Driver } = {};
      const result = await world.invoke(node, name, (driver) => {
        run.slowStart = undefined;
        const returned = body(driver);
        call.slow = run.slowStart;
        call.driver = driver;
        return returned;
      });
      const { slow, driver } = call;
      if (slow === undefined) return result;
      // The server's watchdog ends the run if the call never returns.
      await eventually(world, () => slow.isOver || world.driver(node) !== driver, 1);
      return slow.result as Result;
    },
  });
}

function crashingBetweenSaves(world: World, test: string): World {
  const { savingApart } = run.shared;
  // In this test, each boot keeps the previous one's saves. Counting effects from the boot would skip some saves.
  if (test === 'raft/E/log-in-pieces')
    run.shared.beforeWrite = (node) => {
      if (savingApart.has(node)) world.crashAfterEffects(node, 1);
    };
  return withOverriddenMembers(world, {
    crashAfterEffects(node, effects) {
      savingApart.add(node);
      world.crashAfterEffects(node, effects);
    },
    restart(node) {
      savingApart.delete(node);
      world.restart(node);
    },
  });
}

/** Our election tests demand a little more than MIT's, and that part is advice. */
async function play(test: Test<Cluster>, world: World, plan: unknown): Promise<void> {
  const Script = test.id === 'raft/A/re-election' ? ClusterWithAnyTerms : CourseCluster;
  if (RESTARTS_ALL.includes(test.id)) await loseMessagesAsInYear(world, run, true);
  const cluster = new Script(
    BETWEEN_SAVES.includes(test.id) ? crashingBetweenSaves(world, test.id) : world,
    current,
  );
  try {
    await test.run(cluster, plan);
  } catch (error) {
    const isNeedlessElection = ViolationError.violationOf(error)?.property === 'leader stability';
    if (test.id !== 'raft/A/initial-election' || !isNeedlessElection) throw error;
    advise(world, error);
  }
  if (run.isLenient?.() !== true) await cluster.waitForGetState();
}

function adaptTest(test: Test<Cluster>): Test<Cluster> {
  return {
    ...withFailureRule<Driver, Cluster>(test, {
      rules,
      current,
      play: (world, plan) => play(test, world, plan),
      checkBasics: (world, needs) => new CourseCluster(world, current).checkBasics(needs),
      needsSilence: NEEDS_SILENCE.includes(test.id),
      limitMs: TIME_LIMIT_MS[test.id.startsWith('raft/D/') ? 'snapshots' : 'usual'],
    }),
    settings: { ...test.settings, ...SETTINGS, noOps: NO_OP_RULES[test.id] },
    world(plan) {
      const drawn = test.world?.(plan);
      return { ...drawn, settings: { ...drawn?.settings, ...SETTINGS } };
    },
  };
}
