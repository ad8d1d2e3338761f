/** The cost limits. Each entry lists the names that one limit has in different tests. See `Lab.costs`. */
export const costBounds = [
  ['ms to answer a client'],
  ['ms that a client waited during the copy'],
  ['messages of an idle second'],
  ['bytes on the channel for one of the log', 'bytes of an idle second'],
  ['packets off the card that the guest did not have'],
  ['bounded lag'],
  ['bytes to make a new backup'],
];
