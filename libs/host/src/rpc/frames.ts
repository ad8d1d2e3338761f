/** The header holds the content's length, big endian. */
const HEADER_BYTES = 4;

/** The byte stream doesn't consist of valid frames. */
export class FrameError extends Error {
  override readonly name = 'FrameError';
}

/** Prefixes the content with its length. */
export function toFrame(content: Uint8Array): Uint8Array {
  const frame = new Uint8Array(HEADER_BYTES + content.length);
  new DataView(frame.buffer).setUint32(0, content.length);
  frame.set(content, HEADER_BYTES);
  return frame;
}

/** The size of a frame with content of this length. */
export function frameBytes(contentBytes: number): number {
  return HEADER_BYTES + contentBytes;
}

/** Reassembles frames from chunks. Memory use depends on the bytes received, not on the announced length. */
export class FrameReader {
  #maxBytes: number;
  #chunks: Uint8Array[] = [];
  #available = 0;
  /** The length of the next frame's content, or undefined until its header has arrived. */
  #awaited: number | undefined;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  /** Sets the size limit, starting with the next frame. */
  allow(maxBytes: number): void {
    this.#maxBytes = maxBytes;
  }

  push(chunk: Uint8Array): void {
    this.#chunks.push(chunk);
    this.#available += chunk.length;
  }

  /**
   * Returns a copy of the next complete frame's content, or undefined if more data is needed.
   *
   * @throws {@link FrameError} if a frame is empty or too large.
   */
  next(): Uint8Array | undefined {
    if (this.#awaited === undefined) {
      if (this.#available < HEADER_BYTES) return undefined;
      const length = new DataView(this.#take(HEADER_BYTES).buffer).getUint32(0);
      if (length === 0 || length > this.#maxBytes)
        throw new FrameError(`a frame of ${length} bytes was announced; 1 to ${this.#maxBytes} are allowed`);
      this.#awaited = length;
    }
    if (this.#available < this.#awaited) return undefined;
    const content = this.#take(this.#awaited);
    this.#awaited = undefined;
    return content;
  }

  #take(length: number): Uint8Array<ArrayBuffer> {
    const bytes = new Uint8Array(length);
    let filled = 0;
    let used = 0;
    while (filled < length) {
      const chunk = this.#chunks[used];
      if (chunk === undefined) throw new RangeError('read past the end of the received data');
      const part = chunk.subarray(0, length - filled);
      bytes.set(part, filled);
      filled += part.length;
      if (part.length === chunk.length) used++;
      else this.#chunks[used] = chunk.subarray(part.length);
    }
    this.#chunks.splice(0, used);
    this.#available -= length;
    return bytes;
  }
}
