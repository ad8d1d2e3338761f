import { PRIMARY_BACKUP_CONTRACT } from '@lockstep/api';
import { defineLab } from '@lockstep/test-harness/suite';
import type { Part } from '@lockstep/test-harness/suite';
import { judges, witnessOf } from './judges/index.ts';
import { boot } from './src/boot.ts';
import { Cluster } from './src/cluster.ts';
import type { Driver } from './src/driver.ts';
import { firstSteps } from './src/first-steps.ts';
import type { Seen } from './src/seen.ts';
import { PRIMARY_BACKUP } from './src/words.ts';
import { costBounds } from './suite/cost-bounds.ts';
import { partA } from './suite/part-a.ts';
import { partB } from './suite/part-b.ts';
import { partC } from './suite/part-c.ts';
import { partD } from './suite/part-d.ts';
import { devices } from './suite/devices.ts';
import { scenarios } from './suite/scenarios.ts';
import { searched } from './suite/worlds.ts';

/** Part A doesn't require the Output Rule yet. */
function withoutOutputRule(part: Part<Cluster>): Part<Cluster> {
  const tests = part.tests.map((test) => ({ ...test, settings: { ...test.settings, holdsOutputs: false } }));
  return { ...part, tests };
}

export default defineLab<Driver, Cluster, Seen>({
  id: 'primary-backup',
  title: 'Primary-backup',
  entry: 'primary-backup.ts',
  contract: PRIMARY_BACKUP_CONTRACT,
  reference: '../../libs/primary-backup/src/index.ts',
  layers: [],
  place: 2,
  firstSteps,
  parts: [withoutOutputRule(partA), partB, partC, partD],
  costs: costBounds,
  words: PRIMARY_BACKUP,
  common: { devices, settings: { guest: 'kv', holdsOutputs: true } },
  scenarios,
  searched,
  boot,
  sample: (driver) => driver.sample(),
  judges,
  script(world) {
    const witness = witnessOf(world);
    const cluster = new Cluster(world, witness);
    witness.devices = cluster.deviceCauses;
    return cluster;
  },
});
