/** The cost limits. Each entry lists all the names that different tests use for the same limit. See `Lab.costs`. */
export const costBounds = [
  ['bytes of Raft state on disk'],
  ['bytes kept of what is over'],
  [
    'bytes on the disk of a server that has no shard',
    'bytes on the disks of all groups',
    'bytes on the disk of a former owner',
  ],
  ['ms for an operation on a shard that does not move'],
  [
    'calls of a server in a second at rest',
    'calls a second of a server, with everything in place',
    'calls a second of a server, while a group is down',
  ],
];
