import { say } from '../trace/words.ts';
import type { Call } from './call.ts';
import type { Incarnation } from './incarnation.ts';
import type { SimNode } from './node.ts';
import { ScheduledEvent, type World } from './world.ts';

/**
 * An event on a node, such as a message, a timer or a finished write. When its time comes, `fire` hands it to the node.
 * The node calls `execute` once it's free, or `drop` if it's down.
 */
export abstract class NodeWork extends ScheduledEvent {
  readonly node: SimNode;
  /** The boot that this event is for. A reboot cancels the event. If undefined, any boot can receive it. */
  readonly incarnation: Incarnation | undefined;

  constructor(node: SimNode, incarnation: Incarnation | undefined) {
    super();
    this.node = node;
    this.incarnation = incarnation;
  }

  /** See `CODE`. */
  abstract readonly code: number;
  /** What the event adds to the trace hash. */
  abstract readonly detail: number;

  /** For a message: its method. */
  get what(): string {
    return '';
  }

  /** A key that is equal for similar events. Searches use it to classify events. */
  get kind(): string {
    return `${this.code} ${this.what}`;
  }

  /** How many bytes the node must receive. */
  get bytes(): number {
    return 0;
  }

  /** For a message: its sender. */
  get from(): SimNode | undefined {
    return undefined;
  }

  /** For a message: its call and its content. */
  get message(): { readonly call: Call; readonly content: unknown } | undefined {
    return undefined;
  }

  /** For a message: returns a copy. */
  duplicate(): NodeWork | undefined {
    return undefined;
  }

  /** Decides whether a thin trace leaves out this event's step. */
  isOmitted(world: World): boolean {
    return world.recorder?.thinning?.omits(`${this.node.id} ${this.kind}`, world.sequence, world) === true;
  }

  /** Records that the message was held back. */
  noteHeld(): void {
    const { node, from } = this;
    node.world.countFault('messages held back');
    node.world.fault(node, say('held back', { method: this.what, from: from?.id ?? node.id }));
  }

  /** Delivers the event now. */
  deliver(): void {
    const { world, index } = this.node;
    world.schedule(world.nowUs, index, this);
  }

  fire(_world: World): void {
    this.node.arrive(this);
  }

  /** Runs the node's code for this event. */
  abstract execute(world: World, incarnation: Incarnation): void;

  /** Called if the node is down, or crashes while the event is queued. */
  drop(_world: World): void {}
}
