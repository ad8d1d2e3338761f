/* Edits of a compiled WebAssembly module. */
import { msg } from '@lockstep/sentences';
import { SITES, type Site, type SourceSite } from '../run/program.ts';
import { UnbuildableError } from '../source/workspace.ts';

const SECTION = { custom: 0, imports: 2, memory: 5, code: 10 };
const OPCODE = {
  nop: 0x01,
  call: 0x10,
  globalGet: 0x23,
  i32Const: 0x41,
  i64Const: 0x42,
  wrap: 0xa7,
  extend: 0xad,
};
const PAGES_PER_MIB = 16;
/** The LEB128 of `Mark` in guest/bridge after the three bytes with a site's number, and then an `i64.store`. */
const MARK_END = Buffer.from('b79bfdf08bda0037', 'hex');
/** The globals in which Go keeps the stack pointer, and the address of the running goroutine. */
const STACK_POINTER = 0;
const GOROUTINE = 2;

/** Gives a module's memory a maximum. Go then reports "out of memory" by itself, with a stack trace. */
export function withMemoryLimit(module: Buffer, mib: number): Buffer {
  const [at, from, end] = findSection(module, SECTION.memory);
  // The section has the number of memories, a flag for a maximum, and the initial size.
  const [initial] = readNumber(module, from + 2);
  if (initial >= mib * PAGES_PER_MIB)
    throw new UnbuildableError(
      msg`The global variables need more than the ${mib} MiB of memory that a server has.`,
    );
  const body = [1, 1, ...writeNumber(initial), ...writeNumber(mib * PAGES_PER_MIB)];
  const section = Buffer.from([SECTION.memory, body.length, ...body]);
  return Buffer.concat([module.subarray(0, at), section, module.subarray(end)]);
}

/**
 * Adds the list of sites, and replaces each mark's constant with `passed(site, goroutine)`, which is as long. Each
 * compiled copy of a write gets a site of its own; see `CompiledWrite`.
 */
export function withMarkCalls(module: Buffer, sites: readonly SourceSite[]): Buffer {
  const result = Buffer.from(module);
  const all: (SourceSite | Site)[] = [...sites];
  const call = [OPCODE.call, importsOf(module).indexOf('passed'), OPCODE.extend];
  for (const [index, marks] of marksByFunction(module).entries()) {
    for (const mark of marks) {
      const { at, number } = mark;
      const site = sites[number - 1];
      result[at - 4] = OPCODE.i32Const;
      if (site?.kind !== 'write') {
        result.set([0, OPCODE.globalGet, GOROUTINE, OPCODE.wrap, ...call], at);
        continue;
      }
      const copies = marks.filter((other) => other.number === number);
      const own = all.push({
        ...site,
        compiled: { index, copy: copies.indexOf(mark), copies: copies.length },
      });
      const digits = [0, 7, 14].map((shift) => ((own >> shift) & 127) | 128);
      result.set([...digits, 0, OPCODE.globalGet, STACK_POINTER, OPCODE.nop, ...call], at - 3);
    }
  }
  const list = Buffer.from(String.fromCharCode(SITES.length) + SITES + JSON.stringify(all));
  return Buffer.concat([result, Buffer.from([SECTION.custom, ...writeNumber(list.length)]), list]);
}

/** Lists the marks in each function. `at` is the position after the three bytes with the site's number. */
function marksByFunction(module: Buffer): { readonly at: number; readonly number: number }[][] {
  const [, from, end] = findSection(module, SECTION.code);
  const functions: ReturnType<typeof marksByFunction> = [];
  let at = module.indexOf(MARK_END, from);
  for (let [, next] = readNumber(module, from); next < end;) {
    const [size, body] = readNumber(module, next);
    const marks = [];
    for (next = body + size; at >= 0 && at < next; at = module.indexOf(MARK_END, at + 1)) {
      if (module[at - 4] !== OPCODE.i64Const) continue;
      const [number] = readNumber(Buffer.from([...module.subarray(at - 3, at), 0]), 0);
      marks.push({ at, number });
    }
    functions.push(marks);
  }
  return functions;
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
