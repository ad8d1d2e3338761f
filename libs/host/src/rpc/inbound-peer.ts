import type { NodeId } from '@lockstep/api';
import { frameBytes } from './frames.ts';
import { unavailable, type Outcome, type Request } from './exchange.ts';
import type { Message } from './messages.ts';
import type { LinkParts } from './peer-link.ts';
import type { Wire } from './wire.ts';

/** Runs the handler for a request, and answers at most once. */
export type Handle = (from: NodeId, request: Request, answer: (outcome: Outcome) => void) => void;

/** The maximum size of a reply's envelope. */
const ENVELOPE_BYTES = 64;
const MAX_REASON_CHARACTERS = 2_000;

/** The callee's view of one caller: its connection, if any, and its unanswered requests. */
export class InboundPeer {
  readonly id: NodeId;
  readonly #parts: LinkParts;
  readonly #handle: Handle;
  #wire: Wire | undefined;
  /** The unanswered requests of the current connection, oldest first. */
  readonly #running = new Set<{ readonly startedAtMs: number }>();
  #isCutOff = false;

  constructor(id: NodeId, parts: LinkParts, handle: Handle) {
    this.id = id;
    this.#parts = parts;
    this.#handle = handle;
  }

  /** Switches to a new connection. The previous connection is dead, even if this side hasn't noticed yet. */
  enter(wire: Wire): void {
    const earlier = this.#wire;
    this.#wire = wire;
    this.#running.clear();
    if (this.#isCutOff) wire.mute();
    earlier?.destroy('the caller opened a new connection');
  }

  get isCutOff(): boolean {
    return this.#isCutOff;
  }

  /**
   * Cuts the caller off or lets it back in. Its messages are dropped while it's cut off, and it must reconnect
   * afterwards.
   */
  setCutOff(isCutOff: boolean): void {
    if (isCutOff === this.#isCutOff) return;
    this.#isCutOff = isCutOff;
    if (isCutOff) this.#wire?.mute();
    else this.#wire?.destroy('the network was cut');
  }

  leave(wire: Wire): void {
    if (this.#wire === wire) this.#wire = undefined;
  }

  receive(wire: Wire, message: Message): void {
    switch (message.kind) {
      case 'ping':
        return wire.send({ kind: 'pong' });
      case 'request':
        return this.#begin(wire, message.id, message);
      default:
        return wire.destroy(`got a message "${message.kind}", which callers don't send`);
    }
  }

  #begin(wire: Wire, id: number, request: Request): void {
    const { clock, limits, self } = this.#parts;
    const call = { startedAtMs: clock.now() };
    // A handler may never answer. If its call counted toward the limit forever, the peer would eventually be locked
    // out.
    for (const old of this.#running) {
      if (call.startedAtMs - old.startedAtMs < limits.handlerCountsForMs) break;
      this.#running.delete(old);
    }
    if (this.#running.size >= limits.maxHandledPerPeer) {
      const reason = `${self} is already handling ${this.#running.size} calls from ${this.id}`;
      return this.#answer(wire, id, unavailable(reason));
    }
    this.#running.add(call);
    // Use a separate event, so that one handler's microtasks finish before the next handler starts.
    setImmediate(() =>
      this.#handle(this.id, request, (outcome) => {
        this.#running.delete(call);
        this.#answer(wire, id, outcome);
      }),
    );
  }

  #answer(wire: Wire, id: number, outcome: Outcome): void {
    const { limits, log } = this.#parts;
    // If the connection has been replaced, the caller has already seen this call fail.
    if (this.#wire !== wire) return;
    if (wire.backlogBytes > limits.maxQueuedBytes)
      return log.warn(`${this.id} is not reading its replies: dropped one`);
    if (!outcome.ok) {
      const reason = outcome.reason.slice(0, MAX_REASON_CHARACTERS);
      return wire.send({ kind: 'failure', id, code: outcome.code, reason });
    }
    const bytes = frameBytes(outcome.result.length) + ENVELOPE_BYTES;
    if (bytes <= limits.maxFrameBytes) return wire.send({ kind: 'reply', id, result: outcome.result });
    const reason = `the result has ${outcome.result.length} bytes, but the message limit is ${limits.maxFrameBytes}`;
    log.warn(`a reply to ${this.id} can't be sent: ${reason}`);
    wire.send({ kind: 'failure', id, code: 'handler-failed', reason });
  }
}
