import { Buffer } from 'node:buffer';
import { TextDecoder as NativeDecoder, TextEncoder as NativeEncoder, types } from 'node:util';
import { orDie } from '../allocation.ts';

/** Encodes strings as UTF-8. */
export class TextEncoder {
  get encoding(): string {
    return 'utf-8';
  }

  encode(text: unknown = ''): Uint8Array {
    // Copy into a new array, because Buffers share a memory pool.
    const given = String(text);
    return new Uint8Array(orDie(() => Buffer.from(given, 'utf8')));
  }

  encodeInto(text: unknown, into: unknown): { read: number; written: number } {
    if (!types.isUint8Array(into)) throw new TypeError('encodeInto() wants a Uint8Array');
    const { read, written } = new NativeEncoder().encodeInto(String(text), into);
    return { read, written };
  }
}

/** Decodes text with Node's decoder, which code under test never gets hold of. */
export class TextDecoder {
  readonly #native: NativeDecoder;

  constructor(
    label: unknown = 'utf-8',
    options?: { readonly fatal?: unknown; readonly ignoreBOM?: unknown },
  ) {
    const [name, fatal, ignoreBOM] = [String(label), Boolean(options?.fatal), Boolean(options?.ignoreBOM)];
    try {
      this.#native = new NativeDecoder(name, { fatal, ignoreBOM });
    } catch {
      // Node's own errors have prototypes that aren't frozen.
      throw new RangeError(`there is no encoding "${name}"`);
    }
  }

  get encoding(): string {
    return this.#native.encoding;
  }

  get fatal(): boolean {
    return this.#native.fatal;
  }

  get ignoreBOM(): boolean {
    return this.#native.ignoreBOM;
  }

  decode(given: unknown = new Uint8Array(), options?: { readonly stream?: unknown }): string {
    // Copy the bytes, because the argument may lie about its length.
    const [native, bytes, stream] = [this.#native, copyOf(given), Boolean(options?.stream)];
    try {
      return orDie(() => native.decode(bytes, { stream }));
    } catch {
      throw new TypeError(`the bytes are not valid ${native.encoding.toUpperCase()}`);
    }
  }
}

function copyOf(given: unknown): Uint8Array {
  if (types.isUint8Array(given) || types.isArrayBuffer(given)) return new Uint8Array(new Uint8Array(given));
  if (!types.isArrayBufferView(given)) throw new TypeError('decode() wants an ArrayBuffer, or a view of one');
  return new Uint8Array(new Uint8Array(given.buffer, given.byteOffset, given.byteLength));
}
