import type { NodeId } from '@lockstep/api';

/**
 * Returns the lowest ballot after `latest` that belongs to server `self`. Proposers use disjoint sets of numbers
 * ("Paxos Made Simple" §2.5), so no ballot can have two leaders. With n servers, each one gets every nth number
 * ("Paxos Made Live" §4.1).
 */
export function nextBallot(latest: number, self: NodeId, peers: readonly NodeId[]): number {
  const servers = [self, ...peers].toSorted();
  const place = servers.indexOf(self);
  const round = Math.floor((latest - place) / servers.length) + 1;
  return round * servers.length + place;
}
