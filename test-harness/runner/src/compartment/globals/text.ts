import { Buffer, isUtf8 } from 'node:buffer';
import { TextEncoder as NativeEncoder, types } from 'node:util';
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

/** Decodes UTF-8. Invalid bytes become U+FFFD, or cause an error if `fatal` is set. */
export class TextDecoder {
  readonly fatal: boolean;
  readonly ignoreBOM: boolean;

  constructor(
    label: unknown = 'utf-8',
    options?: { readonly fatal?: unknown; readonly ignoreBOM?: unknown },
  ) {
    if (!/^\s*utf-?8\s*$/i.test(String(label))) throw new RangeError('only UTF-8 can be decoded');
    this.fatal = Boolean(options?.fatal);
    this.ignoreBOM = Boolean(options?.ignoreBOM);
  }

  get encoding(): string {
    return 'utf-8';
  }

  decode(given?: unknown, options?: { readonly stream?: unknown }): string {
    if (options?.stream === true) throw new TypeError('decode() takes whole texts here, and no stream');
    if (given === undefined) return '';
    // Copy the bytes, because the argument may lie about its length, and Buffers share a memory pool.
    const bytes = copyOf(given);
    if (this.fatal && !isUtf8(bytes)) throw new TypeError('the bytes are not valid UTF-8');
    const text = orDie(() => Buffer.from(bytes.buffer).toString('utf8'));
    return text.startsWith('\ufeff') && !this.ignoreBOM ? text.slice(1) : text;
  }
}

function copyOf(given: unknown): Uint8Array {
  if (types.isUint8Array(given) || types.isArrayBuffer(given)) return new Uint8Array(new Uint8Array(given));
  if (types.isDataView(given))
    return new Uint8Array(given.buffer.slice(given.byteOffset, given.byteOffset + given.byteLength));
  throw new TypeError('decode() wants a Uint8Array, an ArrayBuffer or a DataView');
}
