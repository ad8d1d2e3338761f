import { sentences } from '@lockstep/test-harness/explain';

/** The texts of this lab's picture. */
export const KV_PICTURE = sentences('kv-picture', {
  leader: 'leader',
  follower: 'follower',
  term: 'term {term}',
  'should be': '{key} should be "{value}"',
  answered: 'answered "{value}"',
  'other version': 'version {version}, not {implied}',
  stale: 'stale answer: "{value}"',
  confirmed: 'confirmed {operation}',
  idle: 'idle',
  waits: 'waits, try {tries}',
  'waits for several': '{count} open requests',
  applied: 'index {index}: {operation}',
  repeated: 'index {index}: {operation} again. It must not take effect twice.',
  pending: 'index {index}: proposed, not applied',
  'before the crash': 'index {index}: applied before the crash, and still on the disk',
  other: 'index {index}: not a write of a client',
  append: 'Append "{value}"',
  appends: '{node} appends "{value}" to x.',
  read: 'Read',
  reads: '{node} reads x.',
  elected: '{node} is elected leader of term {term}.',
  'steps down': '{node} steps down.',
  logged: '{operation} is committed at index {index}.',
  'logged again': 'A retry of {operation} is committed at index {index}.',
  retries: '{node} sends {operation} again, to {to}.',
  returns: '{operation} returns on {node}.',
  'returns a value': '{node} reads "{value}".',
});

/** Creates one of these texts. */
export const { say } = KV_PICTURE;
