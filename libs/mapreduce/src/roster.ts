import type { NodeId } from '@lockstep/api';
import type { Assignment, NextReply } from './messages.ts';

/** The coordinator's record of a worker, meaning one boot of one machine. */
export interface Member {
  readonly node: NodeId;
  readonly incarnation: string;
  heardAt: number;
  /** False after the worker times out. It becomes true again when any message arrives from the worker. */
  isAlive: boolean;
  /** The number of its latest request, and the reply once there is one. */
  turn: number;
  reply: NextReply | undefined;
  /** Replies to the latest request. Set while that request is waiting for a task. */
  answer: ((assignment: Assignment) => void) | undefined;
}

/** All workers that have contacted the coordinator. */
export class Roster {
  readonly #members = new Map<NodeId, Member>();
  /** Boots that have ended. Any message from them is stale. */
  readonly #gone = new Set<string>();

  get members(): readonly Member[] {
    return [...this.#members.values()];
  }

  get alive(): number {
    return this.members.filter(({ isAlive }) => isAlive).length;
  }

  /**
   * Records a message from a worker and returns its entry, unless the message is from an old boot. If the machine has
   * rebooted, it also returns the entry that was replaced.
   */
  heard(node: NodeId, incarnation: string, now: number): { member?: Member; replaced?: Member } {
    if (this.#gone.has(incarnation)) return {};
    const known = this.#members.get(node);
    if (known?.incarnation === incarnation) {
      known.heardAt = now;
      known.isAlive = true;
      return { member: known };
    }
    const member: Member = {
      node,
      incarnation,
      heardAt: now,
      isAlive: true,
      turn: 0,
      reply: undefined,
      answer: undefined,
    };
    this.#members.set(node, member);
    if (known === undefined) return { member };
    this.#gone.add(known.incarnation);
    return { member, replaced: known };
  }

  /** Marks live workers as dead if they have been silent since before `since`, and returns them. */
  silentSince(since: number): Member[] {
    const silent = this.members.filter(({ isAlive, heardAt }) => isAlive && heardAt < since);
    for (const member of silent) member.isAlive = false;
    return silent;
  }
}
