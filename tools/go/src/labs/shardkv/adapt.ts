/* The run child's side. Only the lab's name remains, because the sharded stores in Go have their own tests. */
import type { KvObservation } from '@lockstep/lab-kv/seen';
import type { Driver } from '@lockstep/lab-reshard/driver';
import { CONFIGURATIONS, groupOf, serversOf } from '@lockstep/lab-reshard/names';
import { machinesOf } from '@lockstep/lab-reshard/settings';
import type { FailedRun } from '@lockstep/test-harness/explain';
import { labrpc } from '@lockstep/test-harness/faults';
import { exactlyOnce, type AppendEvent } from '@lockstep/test-harness/judges';
import { machineOf } from '@lockstep/test-harness/services';
import type { Judge, Lab, Test } from '@lockstep/test-harness/suite';
import { courseTests } from '../../course-tests.ts';
import { yearNamed } from '../../years.ts';
import { namingPauses } from '../../pauses/explain.ts';
import { withRaceJudge } from '../../races/check.ts';
import { withDoubts } from '../../run/doubts.ts';
import { withOwnFiles } from '../../run/own-files.ts';
import {
  identityOf,
  noCrash,
  NOT_IMPLEMENTED,
  withOverriddenMembers,
  recordRemarks,
} from '../../run/judging.ts';
import { withKill } from '../../run/kill.ts';
import { stuckHandler } from '../../run/stuck-handler.ts';
import { withStubHints } from '../../run/unstarted-work.ts';
import { BUDGET, withDiagnosis } from '../../run/under-rule.ts';
import { vocabulary } from '../../run/vocabulary.ts';
import { rejectedRetry, twoLeaders } from '../kv/explain.ts';
import { linearizability } from '../kv/history.ts';
import { rejections } from '../kv/remarks.ts';
import { Client } from './client.ts';
import { GoCluster } from './cluster.ts';
import { explainInYear, findUnstartedWork } from './explain.ts';
import { freshShardRun } from './run.ts';
import { Server } from './server.ts';
import { infoOf, PARTS } from './suite/index.ts';
import type { GoTest } from './suite/test.ts';
import { broken } from './words.ts';

/** Each call has its own deadline. This only ends a test in which all calls are very slow. */
const LIMIT_MS = 600_000;

/** The state of the current run. A child executes one run at a time. */
let run = freshShardRun([]);

/** Adapts the lab. */
export function adapt(lab: Lab): Lab<Driver, GoCluster> {
  const adapted: Lab<Driver, GoCluster> = {
    ...identityOf(lab),
    waitsForHandlers: true,
    traceHints: { vocabulary, unbegun: (world) => findUnstartedWork(run, world.nodes) },
    parts: PARTS.map((part) => ({ ...part, tests: part.tests.map((test) => adaptTest(test, part.servers)) })),
    explainers: [
      (failed: FailedRun) => twoLeaders(failed, groupOf),
      () => run.shared.warnings.explain(),
      (failed: FailedRun) => rejectedRetry({ ...failed, servers: [...run.nodes.values()] }, run),
      (failed: FailedRun) => explainInYear(failed, run),
      stuckHandler,
    ],
    serverName: (index) => serversOf(CONFIGURATIONS)[index] ?? '',
    extraNodes: ({ settings }) => machinesOf(settings),
    judges(world) {
      run = freshShardRun(world.nodes);
      const appends = world.settings['overwrites'] === true ? [] : [exactlyOnce(appendEventOf)];
      return [noCrash(run), ...appends, ...linearizability(run), rejections(run)] as Judge[];
    },
    boot(context) {
      const { year, controller, program = controller } = context.exports;
      run.year = yearNamed(year);
      run.lacksGroups = !('program' in context.exports);
      const own = { ...context, exports: { program } };
      return context.role === 'client' ? new Client(own, run) : new Server(own, run);
    },
    script: (world) => new GoCluster(world, run),
  };
  return withDoubts(
    withOwnFiles(withRaceJudge(namingPauses(withStubHints(adapted))), (test) =>
      test.includes('/A/') ? 'controller' : undefined,
    ),
  );
}

function adaptTest(test: GoTest, servers: number): Test<GoCluster> {
  const { gids, clients, clerks, hasSnapshots, isTimed, overwrites, run: script } = test;
  return {
    ...infoOf(test, servers),
    settings: { gids, clients, clerks, hasSnapshots, isTimed, overwrites },
    network: () => labrpc({ unreliable: test.isUnreliable === true }),
    budget: BUDGET,
    timeLimitMs: LIMIT_MS,
    // The scripts check results themselves, so shrinking must not leave out any of their steps.
    run: (cluster) =>
      cluster.world.uncut(async () => {
        const { world } = cluster;
        await world.sleep(1);
        if (run.lacksGroups === true && gids !== undefined)
          world.fail(broken('not implemented/package', {}, NOT_IMPLEMENTED));
        const isCounterpart = courseTests('shardkv', run.year, new Map()).some(({ tests }) =>
          tests.includes(test.id),
        );
        const options = { isCourseTest: () => isCounterpart };
        await withKill(world, run, (own) => script(new GoCluster(own, run)), options).catch(
          (error: unknown) => {
            // A kvsrv never sends an RPC, so it must not be taken for a silent Raft.
            throw withDiagnosis(error, withOverriddenMembers(world, { servers: world.nodes }), run);
          },
        );
        recordRemarks(world, run);
      }),
  };
}

/** Up to 2024, most tests call Put only on an empty key, so it counts as an append. */
function appendEventOf(seen: KvObservation): AppendEvent | undefined {
  if (run.year.hasVersions) return undefined;
  if (seen.kind === 'returned') {
    const { id, output } = seen;
    return typeof output === 'object' ? { kind: 'read', id, value: output.value } : { kind: 'appended', id };
  }
  if (seen.kind !== 'called') return undefined;
  const { id, input } = seen;
  const client = machineOf(seen.client);
  if (input.op === 'get') return { kind: 'get', id, client, key: input.key };
  return { kind: 'append', id, client, key: input.key, token: input.value.slice(input.value.indexOf('<')) };
}
