/* Edits of a compiled WebAssembly module. */
import { SITES, type Site } from '../run/program.ts';
import { Unbuildable } from '../source/workspace.ts';

const SECTION = { custom: 0, imports: 2, memory: 5, code: 10 };
const OPCODE = { call: 0x10, globalGet: 0x23, i32Const: 0x41, i64Const: 0x42, wrap: 0xa7, extend: 0xad };
const PAGES_PER_MIB = 16;
/** The LEB128 of `Mark` in guest/bridge after the three bytes with a site's number, and then an `i64.store`. */
const MARK_END = Buffer.from('b79bfdf08bda0037', 'hex');
/** The global in which Go keeps the address of the running goroutine. */
const GOROUTINE = 2;

/** Gives a module's memory a maximum. Go then reports "out of memory" by itself, with a stack trace. */
export function withMemoryLimit(module: Buffer, mib: number): Buffer {
  const [at, from, end] = findSection(module, SECTION.memory);
  // The section has the number of memories, a flag for a maximum, and the initial size.
  const [initial] = readNumber(module, from + 2);
  if (initial >= mib * PAGES_PER_MIB)
    throw new Unbuildable(`The global variables need more than the ${mib} MiB of memory that a server has.`);
  const body = [1, 1, ...writeNumber(initial), ...writeNumber(mib * PAGES_PER_MIB)];
  const section = Buffer.from([SECTION.memory, body.length, ...body]);
  return Buffer.concat([module.subarray(0, at), section, module.subarray(end)]);
}

/** Adds the list of sites, and replaces each mark's constant with `passed(site, goroutine)`, which is as long. */
export function withMarkCalls(module: Buffer, sites: readonly Site[]): Buffer {
  const list = Buffer.from(String.fromCharCode(SITES.length) + SITES + JSON.stringify(sites));
  const result = Buffer.concat([module, Buffer.from([SECTION.custom, ...writeNumber(list.length)]), list]);
  const passed = importsOf(module).indexOf('passed');
  const [, from, end] = findSection(module, SECTION.code);
  for (let at = module.indexOf(MARK_END, from); at >= 0 && at < end; at = module.indexOf(MARK_END, at + 1)) {
    if (module[at - 4] !== OPCODE.i64Const) continue;
    result[at - 4] = OPCODE.i32Const;
    result.set([0, OPCODE.globalGet, GOROUTINE, OPCODE.wrap, OPCODE.call, passed, OPCODE.extend], at);
  }
  return result;
}

/** Go imports only functions. Each has a module's name, its own name, a kind and a type. */
function importsOf(module: Buffer): string[] {
  const [, from, end] = findSection(module, SECTION.imports);
  const names: string[] = [];
  for (let [, at] = readNumber(module, from); at < end;) {
    const [length, name] = readNumber(module, at + 1 + module.readUInt8(at));
    names.push(module.toString('latin1', name, name + length));
    [, at] = readNumber(module, name + length + 1);
  }
  return names;
}

function findSection(module: Buffer, id: number, at = 8): [header: number, body: number, end: number] {
  const [size, from] = readNumber(module, at + 1);
  return module[at] === id ? [at, from, from + size] : findSection(module, id, from + size);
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
