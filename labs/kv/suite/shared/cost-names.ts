/**
 * The cost limits. Each entry lists the names that one limit has in different tests. See `Lab.costs`. The limits on a
 * single read aren't here: meeting them is the work of part D, so a test that exceeds one keeps no points.
 */
export const costBounds = [
  ['Raft calls per concurrent put', 'round trips for concurrent operations'],
  ['calls per sequential put', 'calls per put', 'calls per operation'],
  ['ms per put', 'ms per operation'],
  ['Raft calls per concurrent read', 'Raft calls per concurrent get'],
  ['bytes in the snapshot', 'snapshot bytes added by 100 puts', 'snapshot bytes per finished client'],
  [
    'bytes saved for a planned restart',
    'bytes added to the restart state by 50 puts',
    'bytes kept per finished client',
  ],
  ['bytes of Raft state on disk'],
  ['bytes added to the saved state'],
  ['non-Raft bytes per operation'],
  ['snapshots per server'],
  ['timers per second on an idle server'],
  ['calls per second while an operation waits'],
  ['calls per second while waiting for a lock'],
];
