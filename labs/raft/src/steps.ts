// The suite that Paxos and Zab share builds tests of its own from these steps.
export { returnCheaply } from '../suite/scale/steps/costs.ts';
export { lossyDisk, retentiveDisk } from '../suite/shared/disks.ts';
export { PATIENT, reboot } from '../suite/shared/faults.ts';
export { restartAfterCommand } from '../suite/shared/missed-election.ts';
export { demandSnapshot, hasRestoredSnapshot } from '../suite/shared/snapshots.ts';
export * from '../suite/shared/staging.ts';
export { drawQuietRounds, REPLICATION } from '../suite/worlds/quiet-plan.ts';
export { committedAt, commitWithout, leaderWithOneFollower } from '../suite/shared/steps.ts';
