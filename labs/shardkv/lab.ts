import { SHARDKV_CONTRACT } from '@lockstep/api';
import { defineLab } from '@lockstep/test-harness/suite';
import type { Budget, NodeSpec, Test } from '@lockstep/test-harness/suite';
import { explainShards, explainSlowness } from './explain/index.ts';
import { unbegun } from './explain/unbegun.ts';
import { judges } from './judges/index.ts';
import { picture } from './picture/index.ts';
import { boot } from './src/boot.ts';
import type { Driver } from './src/boot.ts';
import { Cluster } from './src/cluster.ts';
import { firstSteps } from './src/first-steps.ts';
import type { ShardObservation } from './src/seen.ts';
import { topologyOf } from './src/settings.ts';
import type { ShardSettings } from './src/settings.ts';
import { SHARDKV } from './src/words.ts';
import { partA } from './suite/a/index.ts';
import { partB } from './suite/b/index.ts';
import { partC } from './suite/c/index.ts';
import { partD } from './suite/d/index.ts';
import { partE } from './suite/e/index.ts';
import { searchedScales } from './suite/scale/tests.ts';
import { costBounds } from './suite/shared/cost-names.ts';
import { scenarios } from './suite/worlds/scenarios.ts';
import { searched } from './suite/worlds/tests.ts';

/** A correct implementation needs only a fraction of this budget. */
const budget: Partial<Budget> = { events: 1_000_000, messages: 300_000, bytes: 100_000_000 };

/** Returns all machines except the controller's servers. The test declares those itself. */
function machinesOf({ settings = {} }: Test<Cluster>): NodeSpec[] {
  const { otherControllers, groups, clients, administrators } = topologyOf([], settings as ShardSettings);
  const servers = [...otherControllers, ...groups.flatMap((group) => group.servers)];
  return [
    ...servers.map((id) => ({ id, role: 'server' })),
    ...[...clients, ...administrators].map((id) => ({ id, role: 'client' })),
  ];
}

export default defineLab<Driver, Cluster, ShardObservation>({
  id: 'shardkv',
  title: 'Sharded key/value store',
  entry: 'shardkv.ts',
  contract: SHARDKV_CONTRACT,
  reference: '../../libs/shardkv/src/index.ts',
  libraries: { '@lockstep/rsm': '../../libs/rsm/src/index.ts' },
  layers: ['raft'],
  place: 5,
  firstSteps,
  parts: [partA, partB, partC, partD, partE],
  costs: costBounds,
  words: SHARDKV,
  common: { budget },
  scenarios,
  searched: [...searched, ...searchedScales],
  neededParts: {
    'search/scale-controller': 'A',
    'scenario/transaction': 'E',
    'search/transactions': 'E',
    'search/scale-transactions': 'E',
    '*': 'C',
  },
  extraNodes: machinesOf,
  boot,
  sample: (driver) => {
    if (driver.role === 'server') driver.sample();
  },
  judges,
  traceHints: { picture, unbegun },
  explainers: [explainShards, explainSlowness],
  script: (world) => new Cluster(world),
});
