/** Sentences of earlier releases. Our suites have stopped using them, but a teacher's may not have. */
export const RETIRED_WORDS = {
  'counted twice or lost':
    "Check whether an increment is counted in two subtotals, or whether one server's update overwrites another's.",
  'reads during cleanup':
    'Common causes: a server never learns that all the others have the tombstone, or a read postpones the cleanup.',
  'spread the keys':
    'Check that each server has many positions on the ring, and that your hash spreads similar keys evenly.',
} as const;
