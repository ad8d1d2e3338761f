/**
 * The cost limits. Each entry lists the names that one limit has in different tests. See `Lab.costs`. The limits on a
 * single read aren't here: meeting them is the work of part D, so a test that exceeds one keeps no points.
 */
export const costBounds = [
  ['Raft’s calls for a put, 64 at a time', 'round trips for concurrent operations'],
  ['calls for a put, one at a time', 'calls for a put', 'calls per operation'],
  ['milliseconds for a put', 'ms for a put', 'ms for an operation'],
  ['Raft’s calls for a read, 64 at a time', 'Raft’s calls for a get, 64 at a time'],
  [
    'bytes of the snapshot',
    'bytes of the snapshot for 100 more puts',
    'bytes of the snapshot for a past client',
  ],
  [
    'bytes taken over a planned restart',
    'bytes added to the restart state by 50 puts',
    'bytes kept of a past client',
  ],
  ['bytes of Raft state on disk'],
  ['bytes added to the saved state'],
  ['non-Raft bytes per operation'],
  ['snapshots per server'],
  ['timers per second on an idle server'],
  ['calls per second while an operation waits'],
  ['calls per second while waiting for a lock'],
];
