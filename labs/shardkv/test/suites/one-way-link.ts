import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ALL_SHARDS } from '../../src/keys.ts';
import * as N from '../../src/numbers.ts';
import { reliable } from '../../suite/shared/networks.ts';
import { Owners } from '../../suite/scale/owners.ts';
import { drawPlan } from '../../suite/scale/plan.ts';
import { Stage } from '../../suite/scale/stage.ts';
import { beginInterrupted } from '../../suite/scale/steps/transactions.ts';

const ONE = { least: 1, usual: 1, most: 1 };
const CLUSTER = { controllers: ONE, groups: ONE, groupSize: ONE, logBytes: ONE };

/** The contract limits calls only while a group is down. The reference also keeps to that limit over a one-way link. */
export default definePart<Cluster>({
  id: 'Y',
  title: 'Beyond the contract',
  tests: [
    defineTest<Cluster>({
      id: 'shardkv/Y/one-way-link',
      title: 'Many transactions wait behind a one-way link',
      about: "One group's requests arrive, but the other group's requests and replies are lost.",
      points: 0,
      servers: 1,
      network: reliable,
      settings: { groups: 2, groupSize: 1, clients: 3 },
      async run(cluster) {
        const [usual] = drawPlan(cluster.draw, {
          cluster: CLUSTER,
          scales: [],
          rounds: 1,
          extremes: 0,
        }).rounds;
        if (usual === undefined) throw new RangeError('the plan has no step');
        const owners = await Owners.ofAllGroups(cluster);
        const step = { ...usual, interrupted: 120, moment: 'answer', isSilent: false } as const;
        const stage = new Stage(cluster, step, { part: 'E' });
        // With alternating shards, both groups coordinate transactions.
        await owners.move(
          stage,
          ALL_SHARDS.map((shard) => [shard, 1 + (shard % 2)]),
        );
        await cluster.sleep(N.QUIET_MS);
        await beginInterrupted(stage, owners);
        cluster.network.block('g2a', 'g1a');
        cluster.world.pause(cluster.client(2));
        cluster.world.bound('calls per second per server', await stage.idle(N.IDLE_MS), {
          atMost: N.CALLS_AT_REST,
        });
      },
    }),
  ],
});
