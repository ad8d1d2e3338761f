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

/** The parts that an acceptor needs besides those of a link. */
export interface AcceptorOptions {
  /** All who may call: the peers, and this node itself. */
  readonly callers: ReadonlySet<NodeId>;
  readonly handle: Handle;
  /** A caller has introduced itself. */
  readonly greeted: (id: NodeId) => void;
}

/**
 * Connections beyond one for each caller: to introduce themselves, or to replace one that is dead but not known to be.
 */
const SPARE_CONNECTIONS = 64;

/** The most that a caller may send at once before it is known. */
const GREETING_BYTES = 4_096;

/** How far a caller has come with its greeting. */
interface Greeting {
  /** The node that it says it is. */
  caller?: NodeId;
  /** The challenge that its proof has to answer. */
  challenge?: Uint8Array;
}

/**
 * The listening side: takes connections, lets callers introduce themselves, refuses strangers, and hands each request
 * on with the id that its connection was introduced with. The id is what the other side claims. A caller that knows the
 * secret is believed; where there is none, every caller is, and the machines of the network have to trust each other.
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

  /** Resolves with the address that is listened at, once it is. */
  async listen(address: PeerAddress): Promise<PeerAddress> {
    const server = this.#server;
    // A socket of an earlier boot: its node is no more, for this one has the node's directory now.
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

  /** Nothing is heard of these callers until it is called again. */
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
      // The caller's question whether this side is there stands behind its message, which may take long.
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

  /** The caller, once nothing is missing any more from its greeting. */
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

  /** Lets the caller prove that it knows the secret, and does the same. The result is why it is refused. */
  #answerProof(wire: Wire, message: Message, { caller = '', challenge }: Greeting): string | undefined {
    const { secret, self } = this.#parts;
    if (message.kind !== 'proof' || challenge === undefined || secret === undefined)
      return `${self} expects a proof first`;
    const { challenge: callerChallenge, proof } = message;
    const encounter = { caller, called: self, calledChallenge: challenge, callerChallenge };
    if (!SharedSecret.isChallenge(callerChallenge) || !secret.isProof(proof, 'caller', encounter))
      return `${self} has a different secret, or belongs to another cluster`;
    wire.send({ kind: 'proof', proof: secret.prove('called', encounter), challenge: callerChallenge });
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
