import type { ChildOptions } from '../process/child-process.ts';
import { startCompiled } from '../process/compiled-program.ts';
import { PERMISSION_FLAG, readFlags, RESERVED_MB, WARM_UP_FLAGS } from '../process/node-version.ts';
import { STACK_MB } from '../process/os-walls.ts';
import { stackEndHere, stackFlag } from '../process/stack-end.ts';
import type { StackEnd } from '../process/stack-end.ts';

/** Heap of a run child unless told otherwise, in MiB. */
export const DEFAULT_HEAP_MB = 256;
/** The size that a child's heap may have before it is looked through as a whole, in MiB. */
const INITIAL_HEAP_MB = 64;
/** The memory that a process may have besides its heap: code, stacks, buffers. In MiB. */
export const DATA_BESIDE_HEAP_MB = 400 + RESERVED_MB;
/** A recording is kept in the child's heap until its run has ended. */
const RECORDING_HEAP_MB = 256;

/** How one run child differs from the usual. */
export interface ChildWishes {
  /** The heap that the code may fill, in MiB, recorded or not. */
  readonly heapMb?: number | undefined;
  readonly record?: boolean | undefined;
  readonly recordChoices?: boolean | undefined;
  /** The child opens a port for a debugger. */
  readonly isDebugged?: boolean;
  /** Default: `fatal`, where the machine can make it so, and no debugger is to look at it. */
  readonly stackEnd?: StackEnd | undefined;
}

/** Everything that decides how a run child is started. */
export function childOptions(script: string, wishes: ChildWishes = {}): ChildOptions {
  const { heapMb: ownHeapMb = DEFAULT_HEAP_MB, record, recordChoices, isDebugged = false } = wishes;
  const heapMb = ownHeapMb + (record === true ? RECORDING_HEAP_MB : 0);
  const stackEnd = stackEndHere(isDebugged ? 'thrown' : (wishes.stackEnd ?? 'fatal'));
  // Code that was compiled with other flags is refused by the engine, so it is kept for the usual ones.
  const isUsual = heapMb === DEFAULT_HEAP_MB && !isDebugged && wishes.stackEnd === undefined;
  const start = isUsual ? startCompiled(script) : { script, args: [], reads: [] };
  return {
    ...start,
    nodeFlags: nodeFlags([start.script, ...start.reads], heapMb, { isDebugged, stackEnd }),
    dataMb: heapMb + DATA_BESIDE_HEAP_MB,
    ...(stackEnd === 'fatal' ? { stackMb: STACK_MB } : {}),
    maxLineBytes: (recordChoices === true ? 256 : record === true ? 128 : 4) * 2 ** 20,
    isDebugged,
  };
}

/** Flags that make a run child the same everywhere, and leave it nothing but its own script to read. */
export function nodeFlags(
  reads: readonly string[],
  heapMb: number,
  { isDebugged, stackEnd }: Pick<ChildWishes, 'isDebugged' | 'stackEnd'> = {},
): string[] {
  return [
    stackFlag(stackEnd ?? 'thrown'),
    `--max-old-space-size=${heapMb}`,
    '--max-semi-space-size=16',
    // Up to there nothing is collected that would be collected again with the rest of its run.
    `--initial-old-space-size=${Math.min(INITIAL_HEAP_MB, Math.floor(heapMb / 4))}`,
    ...WARM_UP_FLAGS,
    '--disable-proto=delete',
    // An interpreted pattern backtracks further than a compiled one, and all nodes share what is compiled.
    '--no-regexp-tier-up',
    '--no-addons',
    '--no-warnings',
    // The inspector is one of the things that the permission model takes away.
    ...(isDebugged === true ? [] : [PERMISSION_FLAG, ...readFlags(reads)]),
  ];
}
