import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo, Server, Socket } from 'node:net';
import { encodeReply, RedisError } from './reply.ts';
import { RequestReader } from './request-reader.ts';
import type { Request } from './request-reader.ts';
import { Session } from './session.ts';
import type { SessionParts } from './session.ts';

/** As many clients as Redis takes unless told otherwise. */
const MAX_CLIENTS = 10_000;

/** A connection that says nothing for so long is asked whether its client is still there; as Redis does. */
const KEEP_ALIVE_MS = 300_000;

/** So many of the commands that came together are carried out together; more of them while answers are short. */
const FIRST_TOGETHER = 32;
const MAX_TOGETHER = 1_024;
const SHORT_ANSWERS_BYTES = 262_144;

/** How long a connection that is over waits for its client to see it. */
const LINGER_MS = 3_000;

/** A port that speaks Redis's protocol. */
export class FrontEnd {
  readonly #parts: SessionParts;
  readonly #maxClients: number;
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  #sessions = 0;
  /** Commands that were answered. */
  answered = 0;

  /** @param maxClients so many may be connected at the same time; further ones get an error. */
  constructor(parts: SessionParts, maxClients = MAX_CLIENTS) {
    this.#parts = parts;
    this.#maxClients = maxClients;
    const options = {
      noDelay: true,
      allowHalfOpen: true,
      keepAlive: true,
      keepAliveInitialDelay: KEEP_ALIVE_MS,
    };
    this.#server = createServer(options, (socket) => void this.#serve(socket));
  }

  /** Resolves with the port that is listened at. */
  async listen(host: string, port: number): Promise<number> {
    this.#server.listen(port, host);
    await once(this.#server, 'listening');
    return (this.#server.address() as AddressInfo).port;
  }

  /** Clients that are connected. */
  get clients(): number {
    return this.#sockets.size;
  }

  async close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  async #serve(socket: Socket): Promise<void> {
    // A client that goes away in the middle of something is no event.
    socket.on('error', () => socket.destroy());
    if (this.#sockets.size >= this.#maxClients) {
      socket.write('-ERR max number of clients reached\r\n');
      return finish(socket);
    }
    this.#sockets.add(socket);
    socket.on('close', () => this.#sockets.delete(socket));
    const session = new Session(++this.#sessions, this.#parts);
    try {
      await this.#converse(socket, session);
    } catch (error) {
      if (error instanceof RedisError && socket.writable)
        socket.write(encodeReply(error, session.connection.protocol));
    }
    finish(socket);
  }

  /** Reading waits for the answers, so a client that only sends is slowed down by its own commands. */
  async #converse(socket: Socket, session: Session): Promise<void> {
    const { connection } = session;
    const reader = new RequestReader();
    let together = FIRST_TOGETHER;
    for await (const chunk of socket.iterator({ destroyOnReturn: false })) {
      reader.push(chunk as Uint8Array);
      for (;;) {
        reader.isTrusted = connection.isTrusted;
        // The bounds of what comes behind a password depend on whether it was right.
        const requests = reader.take(connection.isTrusted ? together : 1);
        if (requests.length === 0) break;
        const bytes = await this.#answer(socket, session, requests);
        if (connection.isOver || socket.destroyed) return;
        together = bytes > SHORT_ANSWERS_BYTES ? 1 : Math.min(2 * together, MAX_TOGETHER);
      }
      if (reader.isEmpty && socket.readableLength === 0) session.caughtUp();
    }
  }

  /** Resolves with the length of the answers. */
  async #answer(socket: Socket, session: Session, requests: readonly Request[]): Promise<number> {
    let bytes = 0;
    for await (const answer of session.answers(requests)) {
      this.answered++;
      bytes += answer.length;
      if (socket.writable && !socket.write(answer, 'latin1')) await drained(socket);
    }
    return bytes;
  }
}

/** Lets a client have its last answers. What it still sends is dropped: it may read nothing before that is gone. */
function finish(socket: Socket): void {
  if (socket.destroyed) return;
  socket.end();
  // Not at once: what has read the socket so far lets go of it in the next tick.
  setImmediate(() => socket.resume());
  const timer = setTimeout(() => socket.destroy(), LINGER_MS);
  socket.on('close', () => clearTimeout(timer));
}

/** The client has taken its answers, or is gone. */
function drained(socket: Socket): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      socket.off('drain', done);
      socket.off('close', done);
      resolve();
    };
    socket.on('drain', done);
    socket.on('close', done);
  });
}
