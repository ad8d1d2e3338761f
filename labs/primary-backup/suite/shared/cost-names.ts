/** The cost limits. Each entry lists the names that one limit has in different tests. See `Lab.costs`. */
export const costBounds = [
  ['ms to answer a client'],
  ['ms of client delay during the copy'],
  ['messages per second while idle'],
  ['channel bytes per byte of log', 'bytes per second while idle'],
  ['packets waiting for the guest'],
  ['bounded lag'],
  ['bytes to make a new backup'],
];
