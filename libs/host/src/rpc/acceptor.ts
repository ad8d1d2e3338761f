import { rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import type { Server, Socket } from 'node:net';
import type { NodeId } from '@lockstep/api';
import { showAddress } from './address.ts';
import type { PeerAddress } from './address.ts';
import { InboundPeer } from './inbound-peer.ts';
import type { Handle } from './inbound-peer.ts';
import { PROTOCOL } from './messages.ts';
import type { Message } from './messages.ts';
import type { LinkParts } from './peer-link.ts';
import { drawChallenge, SharedSecret } from './secret.ts';
import { Wire } from './wire.ts';

/** The options that an acceptor needs in addition to `LinkParts`. */
export interface AcceptorOptions {
  /** The nodes that may call: the peers and this node itself. */
  readonly callers: ReadonlySet<NodeId>;
  readonly handle: Handle;
  /** Called when a caller completes the handshake. */
  readonly greeted: (id: NodeId) => void;
}

/** Extra connections, for handshakes and for replacing dead connections that haven't been detected yet. */
const SPARE_CONNECTIONS = 64;

/** The frame size limit before the handshake is complete. */
const GREETING_BYTES = 4_096;

/** The state of a caller's handshake. */
interface Greeting {
  /** The id that the caller claims. */
  caller?: NodeId;
  /** The challenge that the caller's proof must answer. */
  challenge?: Uint8Array;
}

/**
 * Accepts connections, runs the handshake, rejects unknown callers, and passes on each request with its caller's id.
 * The caller chooses that id. It is trusted if the caller knows the secret, or if there is no secret.
 */
export class Acceptor {
  readonly #parts: LinkParts;
  readonly #options: AcceptorOptions;
  readonly #server: Server;
  readonly #wires = new Set<Wire>();
  readonly #inbound = new Map<NodeId, InboundPeer>();

  constructor(parts: LinkParts, options: AcceptorOptions) {
    this.#parts = parts;
    this.#options = options;
    this.#server = createServer((socket) => this.#accept(socket));
    this.#server.maxConnections = options.callers.size + SPARE_CONNECTIONS;
    for (const id of options.callers) this.#inbound.set(id, new InboundPeer(id, parts, options.handle));
  }

  /** Starts listening, and resolves with the actual address. */
  async listen(address: PeerAddress): Promise<PeerAddress> {
    const server = this.#server;
    // Any existing socket is from an earlier boot, since this node holds the directory lock.
    if ('path' in address) await rm(address.path, { force: true });
    return new Promise((resolve, reject) => {
      const failed = (error: NodeJS.ErrnoException): void => reject(explain(address, error));
      server.once('error', failed);
      server.listen({ ...address }, () => {
        server.off('error', failed);
        server.on('error', (error) => this.#parts.log.warn('a connection could not be accepted', error));
        const bound = server.address();
        if (bound === null) return reject(new Error('the server has no address'));
        resolve(typeof bound === 'string' ? { path: bound } : { host: bound.address, port: bound.port });
      });
    });
  }

  /** Drops messages from these callers. Each call replaces the previous set. */
  cutOff(callers: ReadonlySet<NodeId>): void {
    for (const [id, peer] of this.#inbound) peer.setCutOff(callers.has(id));
  }

  async close(): Promise<void> {
    for (const wire of this.#wires) wire.destroy('this node was closed');
    if (this.#server.listening) await new Promise((resolve) => this.#server.close(resolve));
  }

  #accept(socket: Socket): void {
    const { clock, limits } = this.#parts;
    let peer: InboundPeer | undefined;
    const greeting: Greeting = {};
    const deadline = clock.after(limits.handshakeTimeoutMs, () =>
      wire.destroy(`no greeting within ${limits.handshakeTimeoutMs} ms`),
    );
    const wire = new Wire(socket, GREETING_BYTES, {
      message: (message) => {
        if (peer !== undefined) return peer.receive(wire, message);
        peer = this.#greet(wire, message, greeting);
        if (peer === undefined) return;
        deadline.cancel();
        wire.allow(limits.maxFrameBytes);
      },
      // The caller's ping would be queued behind its large message, so send a pong without waiting for it.
      underWay: () => {
        if (peer !== undefined) wire.send({ kind: 'pong' });
      },
      closed: (reason) => {
        deadline.cancel();
        this.#wires.delete(wire);
        peer?.leave(wire);
        const who = peer === undefined ? String(socket.remoteAddress) : peer.id;
        this.#parts.log.debug(`the connection from ${who} closed: ${reason}`);
      },
    });
    this.#wires.add(wire);
  }

  /** Handles a handshake message. Returns the caller once the handshake is complete. */
  #greet(wire: Wire, message: Message, greeting: Greeting): InboundPeer | undefined {
    const { secret, self } = this.#parts;
    const refusal =
      greeting.challenge === undefined ? this.#refusal(message) : this.#answerProof(wire, message, greeting);
    if (message.kind === 'hello') greeting.caller = message.from;
    const peer = this.#inbound.get(greeting.caller ?? '');
    if (refusal !== undefined || peer === undefined) {
      this.#parts.log.warn('refused a connection', refusal);
      wire.send({ kind: 'refused', reason: refusal ?? 'unknown caller' });
      wire.finish('refused');
      return undefined;
    }
    if (secret !== undefined && greeting.challenge === undefined) {
      greeting.challenge = drawChallenge();
      wire.send({ kind: 'challenge', challenge: greeting.challenge });
      return undefined;
    }
    peer.enter(wire);
    wire.send({ kind: 'welcome', id: self });
    if (!peer.isCutOff) this.#options.greeted(peer.id);
    return peer;
  }

  /** Checks the caller's proof and sends our own. Returns the reason if the caller is rejected. */
  #answerProof(wire: Wire, message: Message, { caller = '', challenge }: Greeting): string | undefined {
    const { secret, self } = this.#parts;
    if (message.kind !== 'proof' || challenge === undefined || secret === undefined)
      return `${self} expects a proof first`;
    const { challenge: callerChallenge, proof } = message;
    const handshake = { caller, called: self, calledChallenge: challenge, callerChallenge };
    if (!SharedSecret.isChallenge(callerChallenge) || !secret.isProof(proof, 'caller', handshake))
      return `${self} has a different secret, or belongs to another cluster`;
    wire.send({ kind: 'proof', proof: secret.prove('called', handshake), challenge: callerChallenge });
    return undefined;
  }

  #refusal(message: Message): string | undefined {
    const { self } = this.#parts;
    if (message.kind !== 'hello') return `${self} expects a greeting first`;
    if (message.protocol !== PROTOCOL)
      return `${self} speaks ${PROTOCOL}, not ${message.protocol.slice(0, 40)}`;
    if (message.to !== self) return `this is ${self}, not ${message.to.slice(0, 40)}`;
    if (!this.#options.callers.has(message.from))
      return `${message.from.slice(0, 40)} is not a peer of ${self}`;
    return undefined;
  }
}

function explain(address: PeerAddress, error: NodeJS.ErrnoException): Error {
  const advice: Readonly<Record<string, string>> = {
    EADDRINUSE: 'the address is in use: stop the other process, or choose another port',
    EADDRNOTAVAIL: 'this machine has no such address: choose one of its addresses, or 0.0.0.0 for all',
    EACCES: 'permission denied: choose a port of 1024 or higher',
    ENOTFOUND: 'unknown host name: correct it, or use an IP address',
  };
  const why = advice[error.code ?? ''] ?? error.message;
  return new Error(`can't listen on ${showAddress(address)}: ${why}`, { cause: error });
}
