/**
 * Prefixes of the hashes that releases de04aba, cd46579 and eecf59b6 computed for the built-in applications, when run
 * from the root of a clone.
 */
export const RELEASED_APPS: Readonly<Record<string, readonly string[]>> = {
  'word-count': ['73b291ad4787e971', '1d96371aed1ea0f7'],
  indexer: ['9bac4f3346b43491', '2417e422668769c4'],
  grep: ['05abb0dedb28d309', '5038cbf7b3a2f696'],
  'inverted-links': ['525330a3745e0f27'],
  sort: ['0fbf42715d6f0af8', '877037bc8db0c503'],
  'top-k': ['df35362594156e57'],
};
