/* Measures a replicated log on networks that have lost some of their links. Users can't import this path. */
export { countPuts, MEASURED_MS } from './count-puts.ts';
export type { PutCount, Store } from './count-puts.ts';
export { connectedMajorities, drawNetworks, NAMED_NETWORKS, networksOfThree } from './networks.ts';
export type { NamedNetwork, PartialNetwork } from './networks.ts';
