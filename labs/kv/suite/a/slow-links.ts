import { compose, labrpc, slowLinks } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ROUND_TRIPS, SEQUENCE_MS } from '../shared/limits.ts';

/** Just below the longest call that the handout allows. */
const ROUND_TRIP_MS = 340;
const OPERATIONS = 20;

const network = (): NetworkModel => compose(labrpc(), slowLinks(['c1'], ROUND_TRIP_MS / 2));

const patient = defineTest<Cluster>({
  id: 'kv/A/slow-link',
  title: 'Every call takes 340 ms',
  about:
    'The link between the client and the server is slow, but loses nothing. A clerk that always gives ' +
    'up before the reply arrives never finishes.',
  points: 0,
  servers: 1,
  network,
  settings: { isAlone: true },
  run: (cluster) =>
    cluster.run(
      cluster.client(0),
      'a put and a get',
      async (client) => {
        const clerk = client.makeClerk();
        await clerk.put('k0', cluster.token());
        await clerk.get('k0');
      },
      SEQUENCE_MS,
    ),
});

const together = defineTest<Cluster>({
  id: 'kv/A/concurrent-operations',
  title: 'The operations of a clerk do not wait for each other',
  about:
    'One clerk starts twenty puts at once on a slow link. Together they may take only a few round ' +
    'trips, so the clerk must not send them one after another.',
  points: 0,
  servers: 1,
  network,
  settings: { isAlone: true },
  async run(cluster) {
    const { world } = cluster;
    let ms = 0;
    await cluster.run(
      cluster.client(0),
      'puts',
      async (client) => {
        const clerk = client.makeClerk();
        await clerk.put('k0', cluster.token());
        const from = world.now;
        await Promise.all(Array.from({ length: OPERATIONS }, (_, i) => clerk.put(`k${i}`, cluster.token())));
        ms = world.now - from;
      },
      SEQUENCE_MS,
    );
    world.bound('round trips for concurrent operations', Math.floor(ms / ROUND_TRIP_MS), {
      atMost: ROUND_TRIPS,
    });
  },
});

/** Tests of the clerk on a slow link. `kv/A/scale-worlds` carries the points for these rules. */
export const onSlowLinks = [patient, together];
