import type { Text } from '@lockstep/sentences';
import type { NodeId } from '@lockstep/api';
import type { Recovery } from '../messages.ts';
import { explainDispute, type Dispute } from './disputes.ts';

/** Tracks which of a supervisor's servers have paused their logs. */
export class PausedServers {
  readonly #disputes = new Map<NodeId, Dispute>();

  /** @param recovery the server's latest step, or nothing if it has exited. */
  note(id: NodeId, recovery?: Recovery): void {
    if (recovery?.step === 'paused') this.#disputes.set(id, recovery);
    else this.#disputes.delete(id);
  }

  /** Returns the reason why each of these servers can't resume, if it waits only for peers that won't come. */
  stuckAmong(servers: readonly NodeId[], isGone: (peer: NodeId) => boolean): Map<NodeId, Text> {
    const stuck = new Map<NodeId, Text>();
    // A server that was moved in comes first, because its reason names the folder that is in the wrong place.
    const disputes = [...this.#disputes].toSorted(
      ([, a], [, b]) => Number(b.isMovedIn === true) - Number(a.isMovedIn === true),
    );
    for (const [id, dispute] of disputes)
      if (servers.includes(id) && dispute.awaited.every(isGone)) stuck.set(id, explainDispute(id, dispute));
    return stuck;
  }
}
