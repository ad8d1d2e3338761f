/** The cost limits. Each entry lists the names that one limit has in different tests. See `Lab.costs`. */
export const costBounds = [
  ['calls in an idle second'],
  ['extra calls per idle second'],
  ['disk writes in an idle second'],
  ['ms per command'],
  ['disk writes for 20 commands', 'disk writes for 6 commands', 'disk writes for 5 commands'],
  ['bytes in all messages'],
  ['calls per command in a burst'],
  ['calls to catch up', 'calls to catch up after a restart'],
  ['disk writes to catch up'],
  ['bytes to catch up', 'bytes to catch up after a restart'],
  ['bytes of Raft state on disk'],
  ['calls per second without a majority'],
  ['disk writes per second without a majority'],
  ['calls for reads'],
  ['disk writes for reads'],
];
