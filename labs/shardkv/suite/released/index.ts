import { atRest } from './at-rest.ts';
import { concurrentAdministrators } from './concurrent-administrators.ts';
import { concurrentTransactions } from './concurrent-transactions.ts';
import { controllerCrashes, partitioned } from './controller-faults.ts';
import { forgottenRequests } from './forgotten-requests.ts';
import { forgottenTransactions } from './forgotten-transactions.ts';
import { cutOffDrivers, deposedDrivers, handoverCrashes, handoverPowerFailures } from './handover-faults.ts';
import { missedByAGroup } from './missed-by-a-group.ts';
import { nothingLeft } from './nothing-left.ts';
import { promises } from './promises.ts';
import { concurrentStorm, everythingStorm } from './storms.ts';
import {
  everything,
  leaderCrashes,
  moves,
  pausedLeaders,
  transactionPowerFailures,
} from './transaction-faults.ts';
import { uninformedOwner } from './uninformed-owner.ts';

/** The tests that newer ones have replaced, by part. They still grade classes that began with an earlier release. */
export const replaced = {
  A: [partitioned, controllerCrashes],
  B: [missedByAGroup, uninformedOwner, concurrentStorm, everythingStorm],
  C: [nothingLeft, forgottenRequests, atRest],
  D: [handoverCrashes, handoverPowerFailures, deposedDrivers, cutOffDrivers, concurrentAdministrators],
  E: [
    leaderCrashes,
    transactionPowerFailures,
    pausedLeaders,
    moves,
    ...promises,
    everything,
    forgottenTransactions,
    concurrentTransactions,
  ],
};
