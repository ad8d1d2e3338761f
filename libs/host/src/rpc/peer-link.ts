import { connect, type Socket } from 'node:net';
import type { Clock, Logger, NodeId, Timer } from '@lockstep/api';
import type { HostLimits } from '../limits.ts';
import { showAddress, type PeerAddress } from './address.ts';
import { unavailable, type Exchange, type Outcome } from './exchange.ts';
import { PROTOCOL, type Message } from './messages.ts';
import { drawChallenge, SharedSecret, type Handshake } from './secret.ts';
import { Wire } from './wire.ts';

/** The size limit for a message from a peer that hasn't finished the handshake. */
const MAX_UNTRUSTED_BYTES = 16 * 1_048_576;

/** The components that a link needs from its node. */
export interface LinkParts {
  readonly self: NodeId;
  readonly clock: Clock;
  readonly limits: HostLimits;
  readonly log: Logger;
  /** The secret that both sides must know. Absent on a trusted network. */
  readonly secret?: SharedSecret;
  /** Returns a number in [0, 1), so that peers don't all reconnect at the same time. */
  readonly jitter: () => number;
}

/**
 * This node's outgoing connection to one peer. It connects when there is something to send, and reconnects with
 * backoff. If connecting fails, the queued requests fail. If the connection is lost, the requests in flight fail at
 * once.
 */
export class PeerLink {
  readonly #peer: NodeId;
  readonly #address: PeerAddress;
  readonly #parts: LinkParts;
  readonly #waiting = new Map<number, Exchange>();
  readonly #sent = new Map<number, Exchange>();
  #waitingBytes = 0;
  #nextId = 0;
  #wire: Wire | undefined;
  #isWelcome = false;
  /** The current handshake, once this side has sent its proof and is waiting for the peer's. */
  #handshake: Handshake | undefined;
  /** True once the peer has proved that it knows the secret, or if there is no secret. */
  #isTrusted = false;
  #isClosed = false;
  #isCutOff = false;
  /** The number of failed or lost connections since the peer last replied. */
  #failures = 0;
  #notBeforeMs = 0;
  #dialing: Timer | undefined;
  #deadline: Timer | undefined;
  #probe: Timer | undefined;
  /**
   * When we started waiting to hear from the peer, or undefined if no reply is outstanding. Withdrawn requests count
   * as outstanding.
   */
  #silentSinceMs: number | undefined;
  /** When the unanswered ping was sent. */
  #askedAtMs: number | undefined;
  #lastComplaint = '';

  constructor(peer: NodeId, address: PeerAddress, parts: LinkParts) {
    this.#peer = peer;
    this.#address = address;
    this.#parts = parts;
  }

  /** Sends a request as soon as there is a connection. Returns a function that withdraws it. */
  submit(exchange: Exchange): () => void {
    const id = this.#nextId++;
    const refusal = this.#refusal(exchange);
    if (refusal !== undefined) return this.#failSoon(exchange, unavailable(refusal));
    if (this.#isWelcome) this.#send(id, exchange);
    else {
      this.#waiting.set(id, exchange);
      this.#waitingBytes += exchange.request.args.length;
      this.#dialWhenAllowed();
    }
    return () => {
      this.#sent.delete(id);
      if (this.#waiting.delete(id)) this.#waitingBytes -= exchange.request.args.length;
    };
  }

  /** Cancels the backoff, because the peer is known to be up. */
  noteAlive(): void {
    this.#failures = 0;
    this.#notBeforeMs = 0;
    if (this.#dialing === undefined) return;
    this.#dialing.cancel();
    this.#dialing = undefined;
    this.#dialWhenAllowed();
  }

  /** Messages are dropped while the peer is cut off. Afterwards, the link reconnects. */
  setCutOff(isCutOff: boolean): void {
    if (isCutOff === this.#isCutOff) return;
    this.#isCutOff = isCutOff;
    if (isCutOff) return this.#wire?.mute();
    this.#wire?.destroy('the network was cut');
    this.noteAlive();
    if (this.#waiting.size > 0) this.#dialWhenAllowed();
  }

  /** Closes the link permanently. Requests in flight never settle. */
  close(): void {
    this.#isClosed = true;
    for (const timer of [this.#dialing, this.#deadline, this.#probe]) timer?.cancel();
    this.#waiting.clear();
    this.#sent.clear();
    this.#wire?.destroy('this node was closed');
  }

  #refusal({ request }: Exchange): string | undefined {
    const { maxCallsPerPeer, maxQueuedBytes } = this.#parts.limits;
    if (this.#waiting.size + this.#sent.size >= maxCallsPerPeer)
      return `${maxCallsPerPeer} calls to ${this.#peer} are already in flight`;
    const queued = this.#waitingBytes + (this.#wire?.backlogBytes ?? 0);
    if (queued > 0 && queued + request.args.length > maxQueuedBytes)
      return `${queued} bytes are already queued for ${this.#peer}`;
    return undefined;
  }

  /** Fails in a separate event, so that a caller that retries at once can't starve the node. */
  #failSoon(exchange: Exchange, outcome: Outcome): () => void {
    const timer = this.#parts.clock.after(0, () => exchange.settle(outcome));
    return () => timer.cancel();
  }

  #send(id: number, exchange: Exchange): void {
    this.#sent.set(id, exchange);
    this.#silentSinceMs ??= this.#parts.clock.now();
    this.#wire?.send({ kind: 'request', id, ...exchange.request });
    this.#watch();
  }

  #dialWhenAllowed(): void {
    if (this.#wire !== undefined || this.#dialing !== undefined || this.#isClosed || this.#isCutOff) return;
    const { clock } = this.#parts;
    this.#dialing = clock.after(Math.max(0, this.#notBeforeMs - clock.now()), () => {
      this.#dialing = undefined;
      // All queued requests may have been withdrawn by now.
      if (this.#waiting.size > 0 && !this.#isCutOff) this.#dial();
    });
  }

  #dial(): void {
    const { limits, clock, self } = this.#parts;
    const socket = connect({ ...this.#address });
    const wire = new Wire(socket, Math.min(limits.maxFrameBytes, MAX_UNTRUSTED_BYTES), {
      message: (message) => this.#receive(wire, message),
      underWay: () => this.#noteLife(wire),
      closed: (reason) => this.#lose(wire, reason),
    });
    this.#wire = wire;
    this.#handshake = undefined;
    this.#isTrusted = this.#parts.secret === undefined;
    socket.on('connect', () => {
      if (isConnectedToItself(socket)) return wire.destroy('connection refused');
      wire.send({ kind: 'hello', protocol: PROTOCOL, from: self, to: this.#peer });
    });
    this.#deadline = clock.after(limits.handshakeTimeoutMs, () =>
      wire.destroy(`no welcome within ${limits.handshakeTimeoutMs} ms`),
    );
  }

  #noteLife(wire: Wire): void {
    if (wire !== this.#wire) return;
    this.#askedAtMs = undefined;
    this.#silentSinceMs = this.#sent.size > 0 ? this.#parts.clock.now() : undefined;
  }

  #receive(wire: Wire, message: Message): void {
    if (wire !== this.#wire) return;
    this.#noteLife(wire);
    if (!this.#isWelcome) return this.#receiveGreeting(wire, message);
    switch (message.kind) {
      case 'reply':
        return this.#settle(message.id, { ok: true, result: message.result });
      case 'failure':
        return this.#settle(message.id, { ok: false, code: message.code, reason: message.reason });
      case 'pong':
        return;
      default:
        return wire.destroy(`got a message "${message.kind}", which only callers send`);
    }
  }

  #receiveGreeting(wire: Wire, message: Message): void {
    if (message.kind === 'refused') return wire.destroy(`refused: ${message.reason}`);
    if (message.kind === 'challenge') return this.#answerChallenge(wire, message.challenge);
    if (message.kind === 'proof') return this.#checkProof(wire, message.proof);
    if (message.kind !== 'welcome') return wire.destroy(`got a message "${message.kind}" before the welcome`);
    if (message.id !== this.#peer) return wire.destroy(`${message.id} answers at its address`);
    if (!this.#isTrusted) return wire.destroy(`${this.#peer} has not proved that it knows the secret`);
    this.#deadline?.cancel();
    wire.allow(this.#parts.limits.maxFrameBytes);
    this.#isWelcome = true;
    this.#lastComplaint = '';
    this.#parts.log.debug(`connected to ${this.#peer}`);
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    this.#waitingBytes = 0;
    for (const [id, exchange] of waiting) this.#send(id, exchange);
  }

  #answerChallenge(wire: Wire, calledChallenge: Uint8Array): void {
    const { secret, self } = this.#parts;
    if (secret === undefined) return wire.destroy(`${this.#peer} requires a secret, but this node has none`);
    if (!SharedSecret.isChallenge(calledChallenge) || this.#handshake !== undefined)
      return wire.destroy('got an invalid challenge');
    const callerChallenge = drawChallenge();
    this.#handshake = { caller: self, called: this.#peer, calledChallenge, callerChallenge };
    wire.send({ kind: 'proof', proof: secret.prove('caller', this.#handshake), challenge: callerChallenge });
  }

  #checkProof(wire: Wire, proof: Uint8Array): void {
    const { secret } = this.#parts;
    const handshake = this.#handshake;
    if (handshake === undefined || secret?.isProof(proof, 'called', handshake) !== true)
      return wire.destroy(`${this.#peer} has a different secret, or belongs to another cluster`);
    this.#isTrusted = true;
  }

  #settle(id: number, outcome: Outcome): void {
    this.#failures = 0;
    // The request may have been withdrawn, since the peer replies to those too.
    const exchange = this.#sent.get(id);
    this.#sent.delete(id);
    exchange?.settle(outcome);
  }

  #lose(wire: Wire, reason: string): void {
    if (wire !== this.#wire || this.#isClosed) return;
    const { limits, clock, jitter } = this.#parts;
    this.#wire = undefined;
    this.#isWelcome = false;
    this.#silentSinceMs = undefined;
    this.#askedAtMs = undefined;
    this.#deadline?.cancel();
    this.#probe?.cancel();
    this.#probe = undefined;
    let pauseMs = limits.backOffMs;
    for (let i = 0; i < this.#failures && pauseMs < limits.maxBackOffMs; i++) pauseMs *= 2;
    this.#failures++;
    this.#notBeforeMs = clock.now() + Math.min(pauseMs, limits.maxBackOffMs) * (0.5 + jitter() / 2);
    this.#complain(reason);
    const failed = [...this.#waiting.values(), ...this.#sent.values()];
    this.#waiting.clear();
    this.#sent.clear();
    this.#waitingBytes = 0;
    for (const exchange of failed) exchange.settle(unavailable(`no connection to ${this.#peer}: ${reason}`));
  }

  /** Logs each reason once, not once per attempt. */
  #complain(reason: string): void {
    if (reason === this.#lastComplaint) return;
    this.#lastComplaint = reason;
    this.#parts.log.warn(`no connection to ${this.#peer} at ${showAddress(this.#address)}: ${reason}`);
  }

  /** Pings a peer that is silent while replies are outstanding, because a broken link causes no error. */
  #watch(): void {
    if (this.#probe !== undefined) return;
    const { clock, limits } = this.#parts;
    this.#probe = clock.after(limits.probeAfterMs, () => {
      this.#probe = undefined;
      if (this.#silentSinceMs === undefined) return;
      const nowMs = clock.now();
      if (this.#askedAtMs !== undefined) {
        if (nowMs - this.#askedAtMs >= limits.cutOffAfterMs - limits.probeAfterMs)
          this.#cutOff(this.#askedAtMs);
      } else if (nowMs - this.#silentSinceMs >= limits.probeAfterMs) {
        this.#askedAtMs = nowMs;
        this.#wire?.send({ kind: 'ping' });
      }
      this.#watch();
    });
  }

  /** Reads pending input first: after a pause of this process, timers fire before messages are handled. */
  #cutOff(askedAtMs: number): void {
    setImmediate(() => {
      if (this.#askedAtMs !== askedAtMs || this.#silentSinceMs === undefined) return;
      this.#wire?.destroy(`silent for ${Math.round(this.#parts.clock.now() - this.#silentSinceMs)} ms`);
    });
  }
}

/** When dialing a free port, the system may pick that same port as the source, and the socket connects to itself. */
function isConnectedToItself(socket: Socket): boolean {
  return (
    socket.localPort !== undefined &&
    socket.localPort === socket.remotePort &&
    socket.localAddress === socket.remoteAddress
  );
}
