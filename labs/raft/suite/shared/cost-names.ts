/** The cost limits. Each entry lists the names that one limit has in different tests. See `Lab.costs`. */
export const costBounds = [
  ['calls in an idle second'],
  ['more calls in an idle second than at first'],
  ['disk writes in an idle second'],
  ['ms for each command', 'ms for a command'],
  ['disk writes for 20 commands', 'disk writes for 6 commands', 'disk writes for 5 commands'],
  ['bytes in all messages'],
  ['calls for each of many commands'],
  ['calls to catch up', 'calls for a server that was away'],
  ['disk writes to catch up'],
  ['bytes to catch up', 'bytes for a server that was away'],
  ['bytes of Raft state on disk'],
  ['calls per second without a majority'],
  ['disk writes per second without a majority'],
  ['calls for reads'],
  ['disk writes for reads'],
];
