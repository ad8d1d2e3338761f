import type { ChildExit } from './child-process.ts';
import { sandboxLayers, STACK_MB } from './sandbox-layers.ts';

/*
 * The maximum call depth varies between runs. Optimized code has smaller frames, and the timing of optimization
 * depends on the machine's load and on what other nodes have run. Code that catches a stack overflow can measure the
 * depth. That would make runs irreproducible, and let two servers communicate without the network. So V8 is told that
 * the stack is larger than it really is. An overflow then kills the process, and there is no error to catch.
 */

/** What a stack overflow does: throw an error, or kill the process. */
export type StackEnd = 'thrown' | 'fatal';

/**
 * The stack size that we report to V8 in `fatal` mode, in KiB. A call with a huge number of arguments can move the
 * stack pointer past the end of the real stack by up to this much. That can't corrupt other memory, because the
 * system leaves 128 MiB unmapped below a stack.
 */
const OVERSIZED_STACK_KB = 4 * STACK_MB * 1024;

/** The stack size at which V8 throws in `thrown` mode, in KiB. */
const ENGINE_LIMIT_KB = 900;

/** Returns the requested mode, or `thrown` if this machine can't limit the stack. */
export function stackEndHere(wanted: StackEnd): StackEnd {
  return sandboxLayers().includes('limits') ? wanted : 'thrown';
}

/** Returns the Node flag for a mode. `fatal` also needs a stack limit of {@link STACK_MB}. */
export function stackFlag(end: StackEnd): string {
  return `--stack-size=${end === 'fatal' ? OVERSIZED_STACK_KB : ENGINE_LIMIT_KB}`;
}

/** Reports whether a process died of a stack overflow. Some sandbox layers report a signal as 128 + n. */
export function diedOfStack({ signal, exitCode }: Pick<ChildExit, 'signal' | 'exitCode'>): boolean {
  return signal === 'SIGSEGV' || (signal === null && exitCode === 128 + 11);
}
