// A replicated log server that an algorithm plugs into.
export { Server } from './server.ts';
export type { Algorithm, Candidacy, CandidacyEvents, ServerEvents, ServerParts } from './server.ts';
export type { Answer, Follower, Run } from './stream.ts';

// Persistent state.
export { Journal, lastOf, readStored } from './journal.ts';
export type { Batch } from './journal.ts';
export { Storage } from '@lockstep/raft';
export type { Writable } from '@lockstep/raft';
export type { Command, Place, Snapshot } from './place.ts';

// Building blocks for elections.
export { majorityOf, replyOf, withTimers, type LogFactory } from '@lockstep/raft';
export { Poll, type PreVoteReply } from '@lockstep/raft';
export { BroadcastRequest } from './calls.ts';
export { QUESTION_TIMEOUT_MS, REPAIR_TIMEOUT_MS } from './timing.ts';
