import type { Explainer } from '@lockstep/test-harness/explain';
import type { RaftSeen } from '../src/seen.ts';
import { figure2 } from './figure-2/index.ts';

/** The explainers for any replicated log. They know only the contract, so the Paxos and Zab labs use them too. */
export const logExplainers: readonly Explainer<RaftSeen>[] = [];

/** The Raft lab's explainers. Those that read Raft's own messages come first. */
export const explainers: readonly Explainer<RaftSeen>[] = [figure2, ...logExplainers];
