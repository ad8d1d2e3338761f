import type { Socket } from 'node:net';
import { FrameError, FrameReader, toFrame } from './frames.ts';
import { decodeMessage, encodeMessage } from './messages.ts';
import type { Message } from './messages.ts';

/** The callbacks of a {@link Wire}. */
export interface WireEvents {
  message(message: Message): void;
  /** Another part of a large message has arrived. */
  underWay?(): void;
  /** Called once, as the last event. */
  closed(reason: string): void;
}

const KEEP_ALIVE_MS = 30_000;

/** Each time this much of a large message arrives, it counts as a sign of life. */
const PART_BYTES = 256 * 1024;

/** A TCP connection as a stream of messages. Malformed input closes it, because the rest can't be trusted. */
export class Wire {
  readonly #socket: Socket;
  readonly #frames: FrameReader;
  readonly #events: WireEvents;
  #closing: string | undefined;
  #isClosed = false;
  #isMute = false;
  /** True while messages are being batched. */
  #isGathering = false;
  /** The bytes received since the last complete message or `underWay` event. */
  #partBytes = 0;

  constructor(socket: Socket, maxFrameBytes: number, events: WireEvents) {
    this.#socket = socket;
    this.#frames = new FrameReader(maxFrameBytes);
    this.#events = events;
    socket.setNoDelay(true);
    // TCP keepalive eventually detects an idle connection whose peer has vanished.
    socket.setKeepAlive(true, KEEP_ALIVE_MS);
    socket.on('data', (chunk: Uint8Array) => this.#receive(chunk));
    socket.on('error', (error) => (this.#closing ??= error.message));
    socket.on('end', () => (this.#closing ??= 'the other side closed the connection'));
    socket.on('close', () => this.#end());
  }

  /** Bytes that are queued for sending. */
  get backlogBytes(): number {
    return this.#socket.writableLength;
  }

  /** Sets the size limit, starting with the next message. */
  allow(maxFrameBytes: number): void {
    this.#frames.allow(maxFrameBytes);
  }

  send(message: Message): void {
    if (this.#closing !== undefined || this.#isMute) return;
    this.#gather();
    this.#socket.write(toFrame(encodeMessage(message)));
  }

  /** Batches the messages of one event loop turn, to save packets. */
  #gather(): void {
    if (this.#isGathering) return;
    this.#isGathering = true;
    this.#socket.cork();
    setImmediate(() => {
      this.#isGathering = false;
      this.#socket.uncork();
    });
  }

  /** Silently drops all messages in both directions from now on. */
  mute(): void {
    this.#isMute = true;
  }

  /** Flushes the queued messages and closes. */
  finish(reason: string): void {
    this.#closing ??= reason;
    this.#socket.end(() => this.#socket.destroy());
  }

  /** Closes at once. */
  destroy(reason: string): void {
    this.#closing ??= reason;
    this.#socket.destroy();
    this.#end();
  }

  #end(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#events.closed(this.#closing ?? 'the connection was closed');
  }

  #notePart(bytes: number): void {
    this.#partBytes += bytes;
    if (this.#partBytes < PART_BYTES) return;
    this.#partBytes = 0;
    this.#events.underWay?.();
  }

  #receive(chunk: Uint8Array): void {
    if (this.#isMute) return;
    this.#frames.push(chunk);
    try {
      while (this.#closing === undefined && !this.#isMute) {
        const content = this.#frames.next();
        if (content === undefined) return this.#notePart(chunk.length);
        this.#partBytes = 0;
        this.#events.message(decodeMessage(content));
      }
    } catch (error) {
      if (!(error instanceof FrameError)) throw error;
      this.destroy(error.message);
    }
  }
}
