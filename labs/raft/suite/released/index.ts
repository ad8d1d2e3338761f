/* Tests that general tests have replaced. Classes that an earlier release graded with them still use them. */

export { catchingUp } from './catching-up.ts';
export { conflictingSnapshot } from './conflicting-snapshot.ts';
export { duplicates } from './duplicates.ts';
export { idleCosts } from './idle-costs.ts';
export { lateVotes } from './late-votes.ts';
export { rivalCandidates } from './rival-candidates.ts';
export { snapshotAndLeader } from './snapshot-and-leader.ts';
export { snapshotCrash } from './snapshot-crash.ts';
export { swarmSnapshots } from './swarm-snapshots.ts';
