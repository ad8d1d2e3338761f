import { writeWhole } from '@lockstep/files';
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { hasWildcard } from '../own-cache.mjs';
import type { ChildOptions } from '../process/child-process.ts';
import { startCompiled } from '../process/compiled-program.ts';
import { permissionFlags, RESERVED_MB, WARM_UP_FLAG } from '../process/node-flags.ts';
import { STACK_MB } from '../process/sandbox-layers.ts';
import { stackEndHere, stackFlag } from '../process/stack-end.ts';
import type { StackEnd } from '../process/stack-end.ts';
import { cacheFolderHere } from '../repo.ts';

/** A run child's default heap size in MiB. */
export const DEFAULT_HEAP_MB = 256;
/** The heap size in MiB at which the first full garbage collection runs. */
const INITIAL_HEAP_MB = 64;
/** The memory in MiB that a process may use outside its heap, for code, stacks and buffers. */
export const DATA_BESIDE_HEAP_MB = 400 + RESERVED_MB;
/** Room for the WebAssembly instances of a cluster, and for old ones that await garbage collection. */
const WASM_MB = 2048;
/** Extra heap for a recording, which stays in the child until the run ends. */
const RECORDING_HEAP_MB = 256;

/** The settings of a run child that can differ from the defaults. */
export interface ChildSettings {
  /** The heap available to the code in MiB, not counting the extra space for a recording. */
  readonly heapMb?: number | undefined;
  readonly record?: boolean | undefined;
  readonly recordChoices?: boolean | undefined;
  /** The code runs as WebAssembly instances, whose memory is outside the heap. */
  readonly hasWasm?: boolean;
  /** The child opens a port for a debugger. */
  readonly isDebugged?: boolean;
  /** Default: `fatal`, unless the machine doesn't support that or a debugger is attached. */
  readonly stackEnd?: StackEnd | undefined;
}

/** Returns the options for starting a run child. */
export function childOptions(program: string, settings: ChildSettings = {}): ChildOptions {
  const script = hasWildcard(program) ? copyInCache(program) : program;
  const { heapMb: ownHeapMb = DEFAULT_HEAP_MB, record, recordChoices, isDebugged = false } = settings;
  const heapMb = ownHeapMb + (record === true ? RECORDING_HEAP_MB : 0);
  const stackEnd = stackEndHere(isDebugged ? 'thrown' : (settings.stackEnd ?? 'fatal'));
  // V8 rejects code that was compiled with other flags, so only the default flags use the code cache.
  const isUsual = heapMb === DEFAULT_HEAP_MB && !isDebugged && settings.stackEnd === undefined;
  const start = isUsual ? startCompiled(script) : { script, args: [], reads: [] };
  return {
    ...start,
    nodeFlags: nodeFlags([start.script, ...start.reads], heapMb, { isDebugged, stackEnd, record }),
    dataMb: heapMb + DATA_BESIDE_HEAP_MB + (settings.hasWasm === true ? WASM_MB : 0),
    ...(stackEnd === 'fatal' ? { stackMb: STACK_MB } : {}),
    maxLineBytes: (recordChoices === true ? 256 : record === true ? 128 : 4) * 2 ** 20,
    isDebugged,
  };
}

/** A program's name includes a hash of its content, so a copy never goes stale. */
function copyInCache(program: string): string {
  const copy = join(cacheFolderHere(), basename(program));
  if (!existsSync(copy)) writeWhole(copy, readFileSync(program), { isScratch: true });
  return copy;
}

/** Returns flags that make a run child behave the same everywhere, and let it read only the given files. */
export function nodeFlags(
  reads: readonly string[],
  heapMb: number,
  { isDebugged, stackEnd, record }: Pick<ChildSettings, 'isDebugged' | 'stackEnd' | 'record'> = {},
): string[] {
  const initialMb = record === true ? RECORDING_HEAP_MB : Math.min(INITIAL_HEAP_MB, Math.floor(heapMb / 4));
  return [
    stackFlag(stackEnd ?? 'thrown'),
    `--max-old-space-size=${heapMb}`,
    '--max-semi-space-size=16',
    // Delay the first full collection. Most objects stay alive until their run ends, so an early collection would
    // free little.
    `--initial-old-space-size=${initialMb}`,
    WARM_UP_FLAG,
    '--disable-proto=delete',
    // Always compile regular expressions. V8's regex interpreter has a different backtracking limit. If V8 switched
    // between the two, one node's use of a pattern could change its result on another node.
    '--no-regexp-tier-up',
    '--no-addons',
    // The permission model disables the inspector.
    ...(isDebugged === true ? [] : permissionFlags(reads)),
  ];
}
