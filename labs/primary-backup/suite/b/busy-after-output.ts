import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { INSTRUCTIONS_PER_MS } from '../../src/numbers.ts';
import { broken } from '../../src/words.ts';
import { SETTLED_MS } from '../shared/limits.ts';

/** Slow machines make a long computation cheap to simulate. */
const SLOWNESS = 50;
const instructionsIn = (ms: number): number => (ms * INSTRUCTIONS_PER_MS) / SLOWNESS;

/** In the other tests, the guest's next exit comes at once, and its entry releases whatever was held for too long. */
export const busyAfterOutput = defineTest<Cluster>({
  id: 'primary-backup/B/busy-after-output',
  title: 'An output is the last entry for a long time',
  about:
    'The guest answers one request, and then computes for seconds without an exit. The answer must go out as ' +
    'soon as the backup has its entry, without waiting for a later one (§2.2).',
  points: 0.5,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge', maxLag: 4_000_000_000 },
  async run(cluster) {
    const { world, gauge } = cluster;
    for (const server of world.servers) await cluster.slowMachine(server, SLOWNESS);
    const workMs = world.draw.integer(100, 200);
    gauge.send(1, instructionsIn(workMs));
    gauge.send(2, instructionsIn(2 * SETTLED_MS));
    await world.until(() => gauge.answers.has(1), {
      withinMs: workMs + SETTLED_MS,
      violation: () => broken('availability/held while busy', { waited: SETTLED_MS }, { kind: 'liveness' }),
    });
  },
});
