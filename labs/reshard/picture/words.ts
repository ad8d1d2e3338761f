import { sentences } from '@lockstep/test-harness/explain';

/** The texts that this lab adds to the sharded store's picture. */
export const RESHARD_PICTURE = sentences('reshard-picture', {
  recover: 'Recover',
  recovers: 'A new controller takes over.',
  write: 'Write "{value}"',
  writes: '{node} writes "{value}" to {key}.',
  reads: '{node} reads {key}.',
  begins: 'A controller begins the change to configuration {number}.',
  current: 'Configuration {number} is the current one.',
});

/** Creates one of these texts. */
export const { say } = RESHARD_PICTURE;
