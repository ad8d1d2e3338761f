import { PRIMARY_BACKUP_CONTRACT } from '@lockstep/api';
import { defineLab } from '@lockstep/test-harness/suite';
import type { Part } from '@lockstep/test-harness/suite';
import { suspicion } from './explain/channel.ts';
import { earlyTimer, stuckPacket } from './explain/live-inputs.ts';
import { staleWrite, wrongPacket } from './explain/outputs.ts';
import { divergence } from './explain/replay.ts';
import { slowAnswer } from './explain/slow-answer.ts';
import { spin } from './explain/spin.ts';
import { stall } from './explain/stall.ts';
import { unbegun } from './explain/unbegun.ts';
import { judges } from './judges/index.ts';
import { picture } from './picture/index.ts';
import { boot } from './src/boot.ts';
import { Cluster } from './src/cluster.ts';
import type { Driver } from './src/driver.ts';
import { firstSteps } from './src/first-steps.ts';
import type { PrimaryBackupObservation } from './src/seen.ts';
import { PRIMARY_BACKUP } from './src/words.ts';
import { partA } from './suite/a/index.ts';
import { partB } from './suite/b/index.ts';
import { partC } from './suite/c/index.ts';
import { partD } from './suite/d/index.ts';
import { searchAtScale } from './suite/scale/tests.ts';
import { costBounds } from './suite/shared/cost-names.ts';
import { devices } from './suite/shared/devices.ts';
import { scenarios } from './suite/worlds/scenarios.ts';
import { searchedWorlds } from './suite/worlds/tests.ts';

/** Part A doesn't require the Output Rule yet. */
function withoutOutputRule(part: Part<Cluster>): Part<Cluster> {
  const tests = part.tests.map((test) => ({ ...test, settings: { ...test.settings, holdsOutputs: false } }));
  return { ...part, tests };
}

export default defineLab<Driver, Cluster, PrimaryBackupObservation>({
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
  searched: [...searchedWorlds, searchAtScale],
  neededParts: { 'scenario/failover': 'C' },
  boot,
  sample: (driver) => driver.sample(),
  judges,
  traceHints: { picture, unbegun, helperFiles: { 'signal.ts': '8705424da74fd56c' } },
  explainers: [
    divergence,
    wrongPacket,
    staleWrite,
    stuckPacket,
    earlyTimer,
    stall,
    suspicion,
    slowAnswer,
    spin,
  ],
  script: (world) => new Cluster(world),
});
