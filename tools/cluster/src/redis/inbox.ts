import type { Socket } from 'node:net';

/** Receives a client's bytes while its earlier commands run. A client that can't finish sending would time out. */
export class Inbox {
  readonly #socket: Socket;
  readonly #maxBytes: () => number;
  readonly #chunks: Buffer[] = [];
  #bytes = 0;
  #hasEnded = false;
  #wake: (() => void) | undefined;

  /** @param maxBytes returns how much may wait here before the client has to. */
  constructor(socket: Socket, maxBytes: () => number) {
    this.#socket = socket;
    this.#maxBytes = maxBytes;
    socket.on('data', this.#add).on('end', this.#end).on('close', this.#end);
  }

  get isEmpty(): boolean {
    return this.#bytes === 0 && this.#socket.readableLength === 0;
  }

  /** Resolves with the next chunk, or with undefined once the client has stopped sending. */
  async next(): Promise<Buffer | undefined> {
    if (this.#bytes === 0 && !this.#hasEnded) await new Promise<void>((resolve) => (this.#wake = resolve));
    const chunk = this.#chunks.shift();
    this.#bytes -= chunk?.length ?? 0;
    if (this.#bytes <= this.#maxBytes()) this.#socket.resume();
    return chunk;
  }

  [Symbol.dispose](): void {
    this.#socket.off('data', this.#add).off('end', this.#end).off('close', this.#end);
  }

  readonly #add = (chunk: Buffer): void => {
    this.#chunks.push(chunk);
    this.#bytes += chunk.length;
    if (this.#bytes > this.#maxBytes()) this.#socket.pause();
    this.#wake?.();
  };

  readonly #end = (): void => {
    this.#hasEnded = true;
    this.#wake?.();
  };
}
