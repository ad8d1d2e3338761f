import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo, Server, Socket } from 'node:net';
import type { Deadline } from './deadline.ts';
import { Inbox } from './inbox.ts';
import { MAX_CLIENTS, MAX_LINE_BYTES, MAX_REQUEST_BYTES } from './limits.ts';
import { InputAgeTracker } from './input-age.ts';
import { encodeReply } from './reply.ts';
import { RequestReader } from './request-reader.ts';
import { Session } from './session.ts';
import type { SessionParts } from './session.ts';
import { toError } from './store.ts';

/** Idle connections are probed after this long, as in Redis. */
const KEEP_ALIVE_MS = 300_000;

/** Pipelined commands run in batches of this size. Batches grow while replies are short. */
const FIRST_BATCH = 32;
const MAX_BATCH = 1_024;
const SHORT_ANSWERS_BYTES = 262_144;

/** How long a closing connection waits for the client. */
const LINGER_MS = 3_000;

/** A server that speaks the Redis protocol. */
export class FrontEnd {
  readonly #parts: SessionParts;
  readonly #maxClients: number;
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  readonly #inputAge = new InputAgeTracker();
  #sessions = 0;
  /** The number of commands answered. */
  answered = 0;

  /** @param maxClients the connection limit; further clients get an error. */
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

  /** Starts listening, and resolves with the actual port. */
  async listen(host: string, port: number): Promise<number> {
    this.#server.listen(port, host);
    await once(this.#server, 'listening');
    return (this.#server.address() as AddressInfo).port;
  }

  /** The number of connected clients. */
  get clients(): number {
    return this.#sockets.size;
  }

  async close(): Promise<void> {
    this.#inputAge.stop();
    for (const socket of this.#sockets) socket.destroy();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  async #serve(socket: Socket): Promise<void> {
    // Clients may disconnect at any time.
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
      if (socket.writable)
        socket.write(encodeReply(toError(error, false), session.connection.protocol), 'latin1');
    }
    finish(socket);
  }

  /** Runs more commands only after sending the replies. This slows down a client that sends without reading. */
  async #converse(socket: Socket, session: Session): Promise<void> {
    const { connection } = session;
    using inbox = new Inbox(socket, () => (connection.isTrusted ? MAX_REQUEST_BYTES : MAX_LINE_BYTES));
    const reader = new RequestReader();
    const hasMore = (): boolean => !reader.isEmpty || !inbox.isEmpty;
    let batchSize = FIRST_BATCH;
    for (;;) {
      const { deadline } = session;
      const isIdle = inbox.isEmpty;
      if (isIdle) deadline.suspend();
      const chunk = await inbox.next();
      if (chunk === undefined) return;
      if (isIdle) deadline.restart(this.#inputAge.earliestArrival);
      reader.push(chunk);
      for (;;) {
        reader.isTrusted = connection.isTrusted;
        // Parse one command at a time until the client is authenticated, because authentication raises the size
        // limits.
        const requests = reader.take(connection.isTrusted ? batchSize : 1);
        if (requests.length === 0) break;
        const bytes = await this.#send(socket, session.answers(requests, hasMore), deadline);
        if (connection.isOver || socket.destroyed) return;
        batchSize = bytes > SHORT_ANSWERS_BYTES ? 1 : Math.min(2 * batchSize, MAX_BATCH);
      }
      if (!hasMore()) session.caughtUp();
    }
  }

  /** Resolves with the size of the replies. */
  async #send(socket: Socket, answers: AsyncIterable<string>, deadline: Deadline): Promise<number> {
    let bytes = 0;
    for await (const answer of answers) {
      this.answered++;
      bytes += answer.length;
      if (socket.writable && !writeSoon(socket, answer)) {
        deadline.suspend();
        await drained(socket);
      }
      deadline.restart();
    }
    return bytes;
  }
}

/** Replies that are ready together share one system call. Returns false if the socket's buffer is full. */
function writeSoon(socket: Socket, answer: string): boolean {
  if (socket.writableCorked === 0) {
    socket.cork();
    process.nextTick(() => socket.uncork());
  }
  return socket.write(answer, 'latin1');
}

/**
 * Sends the last replies and closes the socket. It keeps reading and discarding input, because some clients don't
 * read replies until they finish sending.
 */
function finish(socket: Socket): void {
  if (socket.destroyed) return;
  socket.end();
  socket.resume();
  const timer = setTimeout(() => socket.destroy(), LINGER_MS);
  socket.on('close', () => clearTimeout(timer));
}

/** Resolves when the client has read its replies or disconnected. */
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
