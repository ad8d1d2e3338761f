import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../worlds/quiet.ts';
import { repeatedSnapshot } from './repeated-snapshot.ts';
import { snapshotAllCrash } from './snapshot-all-crash.ts';
import { snapshotBasic } from './snapshot-basic.ts';
import { snapshotInit } from './snapshot-init.ts';
import {
  snapshotInstall,
  snapshotInstallCrash,
  snapshotInstallUnCrash,
  snapshotInstallUnreliable,
} from './snapshot-install.ts';
import { tornSnapshot } from './torn-snapshot.ts';

export const partD = definePart<Cluster>({
  id: 'D',
  title: 'Log compaction',
  tests: [
    snapshotBasic,
    snapshotInstall,
    snapshotInstallUnreliable,
    snapshotInstallCrash,
    snapshotInstallUnCrash,
    snapshotAllCrash,
    snapshotInit,
    tornSnapshot,
    repeatedSnapshot,
    quietWorlds.D,
  ],
});
