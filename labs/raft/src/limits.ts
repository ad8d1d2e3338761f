// The suite that Paxos and Zab share imports the limits from here.
export * from '../suite/shared/limits.ts';
