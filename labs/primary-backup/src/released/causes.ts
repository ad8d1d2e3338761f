import type { NodeId } from '@lockstep/api';
import type { Sentence, Violation } from '@lockstep/test-harness/suite';
import type { Caller } from '../call-log.ts';

/** Why something went wrong, and where the harness should look for more evidence. */
export interface Cause extends Pick<Violation, 'lead'> {
  readonly why: Sentence | '';
}

/** What the judges know about the machines. The script uses it to explain its failures. */
export interface MachineCauses {
  /** Says why a server's machine lags behind the machine that it replays. */
  whyBehind(server: NodeId): Cause;
  /** Names an old write that replaced a newer one on the shared disk, if there was one. */
  staleWrite(): Sentence | '';
}

/** What the devices know about failed calls. The judges use it to explain their violations. */
export interface DeviceCauses {
  /** Says how often a server tried to send a packet that never went out. */
  describeSends(caller: Caller, number: number): Sentence;
  /** Says what became of a server's claim of an epoch. */
  describeClaim(caller: Caller, epoch: number): Sentence;
}

/** Adds nothing to a violation's message, because the explainers read these causes from the record. */
export const EXPLAINED_LATER: MachineCauses = { whyBehind: () => ({ why: '' }), staleWrite: () => '' };
