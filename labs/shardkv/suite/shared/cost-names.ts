/** The cost limits. Each entry lists all the names that different tests use for the same limit. See `Lab.costs`. */
export const costBounds = [
  ['bytes of Raft state on disk'],
  ['bytes left by finished requests'],
  [
    'bytes on a server with no shards',
    'bytes on the disks of all groups',
    'bytes on the disk of a former owner',
  ],
  ['ms per operation on an unmoved shard'],
  ['ms per operation after a handover'],
  [
    'calls per second by an idle server',
    'calls per second after shards have moved',
    'calls per second while a group is down',
  ],
];
