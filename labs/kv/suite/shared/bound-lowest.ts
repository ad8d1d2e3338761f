import type { ScriptWorld } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from './choices.ts';

/** The arguments of `world.bound`. */
export type BoundArguments = Parameters<ScriptWorld['bound']>;

const ATTEMPTS = 3;

/**
 * Checks bounds on a healthy cluster. A bound fails only if several measurements exceed it, because an election or a
 * lagging server can spoil a single one.
 */
export async function boundLowest(
  cluster: Cluster,
  measure: () => Promise<readonly BoundArguments[]>,
): Promise<void> {
  let measured = await measure();
  const isExceeded = ([, value, { atMost = Infinity }]: BoundArguments): boolean => value > atMost;
  for (let attempt = 1; attempt < ATTEMPTS && measured.some(isExceeded); attempt++) {
    await cluster.sleep(2 * ELECTION_MS);
    measured = await measure();
  }
  for (const one of measured) cluster.world.bound(...one);
}
