import { Unbuildable } from '../source/workspace.ts';

const MEMORY_SECTION = 5;
const PAGES_PER_MIB = 16;

/** Gives a WebAssembly module's memory a maximum. Go then reports "out of memory" by itself, with a stack trace. */
export function withMemoryLimit(module: Buffer, mib: number): Buffer {
  for (let at = 8; at < module.length;) {
    const [size, from] = readNumber(module, at + 1);
    if (module[at] === MEMORY_SECTION) {
      // The section has the number of memories, a flag for a maximum, and the initial size.
      const [initial] = readNumber(module, from + 2);
      if (initial >= mib * PAGES_PER_MIB)
        throw new Unbuildable(
          `The global variables need more than the ${mib} MiB of memory that a server has.`,
        );
      const body = [1, 1, ...writeNumber(initial), ...writeNumber(mib * PAGES_PER_MIB)];
      const section = Buffer.from([MEMORY_SECTION, body.length, ...body]);
      return Buffer.concat([module.subarray(0, at), section, module.subarray(from + size)]);
    }
    at = from + size;
  }
  throw new Error('the module has no memory');
}

/** Reads an unsigned LEB128 number, and returns it with the position after it. */
function readNumber(bytes: Buffer, from: number): [value: number, end: number] {
  for (let [value, at] = [0, from]; ; at++) {
    const byte = bytes.readUInt8(at);
    value |= (byte & 127) << (7 * (at - from));
    if (byte < 128) return [value, at + 1];
  }
}

function writeNumber(value: number): number[] {
  return value < 128 ? [value] : [(value & 127) | 128, ...writeNumber(value >> 7)];
}
