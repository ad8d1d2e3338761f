import { disk } from '@lockstep/test-harness/faults';
import type { DiskModel } from '@lockstep/test-harness/faults';
import type { TestDefinition } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliable } from './networks.ts';

/** A slow disk that may lose any subset of the unconfirmed writes in a crash. */
const disorderly = (): DiskModel => disk({ writeMs: [5, 15], survival: 0.5, order: 'reordered' });

/** One round of commands, and the crash that ends it. */
export interface Outage {
  /** Pauses between commands in ms. They are shorter than a write. */
  readonly pausesMs: readonly number[];
  /** The servers that crash together. */
  readonly places: readonly number[];
}

const OUTAGES = 12;

/** The scenario of a test that crashes servers while several of their writes may be in flight. */
export const powerFailures: Omit<TestDefinition<Cluster, Outage[]>, 'id' | 'title' | 'about' | 'points'> = {
  servers: 3,
  network: reliable,
  disk: disorderly,
  situations: { 'servers lost power while commands were under way': 'always' },
  avoidable: true,
  plan: (draw) =>
    Array.from({ length: OUTAGES }, () => ({
      pausesMs: Array.from({ length: draw.integer(3, 9) }, () => draw.integer(0, 6)),
      places: draw.sample([0, 1, 2], draw.integer(1, 3)),
    })),
  async run(cluster, outages) {
    for (const [round, { pausesMs, places }] of outages.entries()) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      for (const pauseMs of pausesMs) {
        await cluster.startEverywhere(`under way ${round}`);
        await cluster.sleep(pauseMs);
      }
      const victims = places.map((place) => cluster.at(place));
      const isWriting = victims.some((node) => cluster.world.isWriting?.(node) === true);
      cluster.crash(...victims);
      if (isWriting) cluster.reached('servers lost power while commands were under way');
      cluster.restart(...cluster.servers);
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
};
