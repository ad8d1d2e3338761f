import { KV_CONTRACT } from '@lockstep/api';
import { slowOperation } from '@lockstep/test-harness/explain';
import { defineLab } from '@lockstep/test-harness/suite';
import type { Budget, Test } from '@lockstep/test-harness/suite';
import { explainStore } from './explain/index.ts';
import { unbegun } from './explain/unbegun.ts';
import { judges } from './judges/index.ts';
import { picture } from './picture/index.ts';
import { boot } from './src/boot.ts';
import type { Driver } from './src/boot.ts';
import { Cluster } from './src/cluster.ts';
import { firstSteps } from './src/first-steps.ts';
import type { KvObservation } from './src/seen.ts';
import type { KvSettings } from './src/settings.ts';
import { KV } from './src/words.ts';
import { costBounds } from './suite/shared/cost-names.ts';
import { partA } from './suite/a/index.ts';
import { partB } from './suite/b/index.ts';
import { partC } from './suite/c/index.ts';
import { partD } from './suite/d/index.ts';
import { searchedScales } from './suite/scale/tests.ts';
import { searched } from './suite/worlds/tests.ts';

/** A correct implementation needs only a fraction of this budget. */
const budget: Partial<Budget> = { events: 1_500_000, messages: 400_000, bytes: 200_000_000 };

function clientsOf({ settings = {} }: Pick<Test<Cluster>, 'settings'>): number {
  return (settings as KvSettings).clients ?? 1;
}

export default defineLab<Driver, Cluster, KvObservation>({
  id: 'kv',
  title: 'Key/value store',
  entry: 'kv.ts',
  contract: KV_CONTRACT,
  reference: '../../libs/kv/src/index.ts',
  libraries: { '@lockstep/rsm': '../../libs/rsm/src/index.ts' },
  layers: ['raft'],
  place: 4,
  firstSteps,
  parts: [partA, partB, partC, partD],
  costs: costBounds,
  words: KV,
  common: { budget },
  searched: [...searched, ...searchedScales],
  neededParts: { 'search/lone-scale-worlds': 'A', 'search/worlds': 'C', 'search/scale-worlds': 'C' },
  extraNodes: (test) =>
    Array.from({ length: clientsOf(test) }, (_, i) => ({ id: `c${i + 1}`, role: 'client' })),
  boot,
  sample: (driver) => {
    if (driver.role === 'server') driver.sample();
  },
  judges,
  traceHints: { picture, unbegun },
  explainers: [explainStore, slowOperation],
  script: (world) => new Cluster(world),
});
