import { RESHARD_CONTRACT } from '@lockstep/api';
import { defineLab, type Budget } from '@lockstep/test-harness/suite';
import { explainReshard } from './explain/index.ts';
import { unbegun } from './explain/unbegun.ts';
import { judges } from './judges/index.ts';
import { picture } from './picture/index.ts';
import { boot, Server } from './src/boot.ts';
import type { Cluster } from './src/cluster.ts';
import type { Driver } from './src/driver.ts';
import { CONFIGURATIONS, serversOf } from './src/names.ts';
import { PlaygroundCluster } from './src/playground-cluster.ts';
import type { ReshardObservation } from './src/seen.ts';
import { machinesOf } from './src/settings.ts';
import { RESHARD } from './src/words.ts';
import { firstSteps, parts } from './suite/index.ts';
import { costBounds } from './suite/shared/limits.ts';

/** A correct implementation needs only a fraction of this budget. */
const budget: Partial<Budget> = { events: 1_000_000, messages: 300_000, bytes: 100_000_000 };

export default defineLab<Driver, Cluster, ReshardObservation>({
  id: 'reshard',
  title: 'Resharding by a controller',
  entry: 'reshard.ts',
  contract: RESHARD_CONTRACT,
  reference: '../../libs/reshard/src/index.ts',
  libraries: { '@lockstep/kv': '../../libs/kv/src/index.ts', '@lockstep/rsm': '../../libs/rsm/src/index.ts' },
  layers: ['raft', 'kv'],
  // The starter's replica.ts is what students write in the key/value lab's part B.
  reveals: 'kv',
  firstSteps,
  parts,
  costs: costBounds,
  words: RESHARD,
  common: { budget },
  serverName: (index) => serversOf(CONFIGURATIONS)[index] ?? '',
  extraNodes: ({ settings }) => machinesOf(settings),
  boot,
  sample: (driver) => {
    if (driver instanceof Server) driver.sample();
  },
  judges,
  // The store for configurations is a layer too, but its messages are part of a controller's story.
  traceHints: { picture, unbegun, replicationScopes: ['raft'] },
  explainers: [explainReshard],
  script: (world) => new PlaygroundCluster(world),
});
