/*
 * Finds the callers of the function that has passed a mark. The compiler doesn't see a mark as a call, so the stack has
 * no address for it. But the build knows which compiled function holds each mark, and Go's tables know the rest.
 */
import type { SourcePlace } from '@lockstep/test-harness/trace';
import { isDeepStrictEqual } from 'node:util';
import { stackAt } from '../races/stack.ts';
import type { Frame } from './goroutines.ts';
import type { CompiledWrite } from './program.ts';
import { parseSolutionLocation, symbolsOf } from './symbols.ts';

/** In WebAssembly, Go's address of code is the function's index plus this, followed by 16 bits for a block. */
const FIRST_FUNCTION = 0x1000;
const BLOCKS = 0x10000;

/** The compiled function that holds a write. */
interface Call {
  readonly frameSize: number;
  /** The calls that the compiler has inlined on the way to the write, innermost first. Absent if we can't tell. */
  readonly inlinedAt: readonly SourcePlace[] | undefined;
}

const calls = new WeakMap<CompiledWrite, Call>();

/**
 * Returns a write's line, its caller and its outermost caller, as far as they are in the solution. A setter's caller is
 * often a helper too, and the bug is in the handler that called that.
 */
export function stackOfWrite(
  program: string,
  memory: Buffer,
  site: CompiledWrite,
  stackPointer: number,
): SourcePlace[] {
  try {
    let call = calls.get(site);
    if (call === undefined) calls.set(site, (call = callOf(program, site)));
    if (call.inlinedAt === undefined) return [...site.stack];
    const callers = [...call.inlinedAt, ...stackAt(program, memory, stackPointer + call.frameSize + 8)];
    return [...site.stack, ...callers.filter((_, i) => i === 0 || i === callers.length - 1)];
  } catch {
    // A solution that uses `unsafe` can mislead us. That must not change its run.
    return [...site.stack];
  }
}

function callOf(program: string, { stack: [own], within, compiled }: CompiledWrite): Call {
  const [first, last] = within;
  const frameAt = (block: number): Frame =>
    symbolsOf(program).unwind((FIRST_FUNCTION + compiled.index) * BLOCKS + block) as Frame;
  const placesIn = ({ Places }: Frame): SourcePlace[] => (Places ?? []).flatMap(parseSolutionLocation);

  const entry = frameAt(0);
  const start = placesIn(entry).at(-1);
  if (start?.file === own.file && start.line === first) return { frameSize: entry.Size, inlinedAt: [] };

  // Each inlined call has its own blocks. Their first ones are in the same order as the copies of the mark.
  const chains: SourcePlace[][] = [];
  for (let block = 1; block < BLOCKS && frameAt(block).Places?.[0]?.endsWith(':0') === false; block++) {
    const [inner, ...chain] = placesIn(frameAt(block));
    const isInside = inner?.file === own.file && inner.line >= first && inner.line <= last;
    if (isInside && chain.length > 0 && !chains.some((known) => isDeepStrictEqual(known, chain)))
      chains.push(chain);
  }
  if (chains.length === 1) return { frameSize: entry.Size, inlinedAt: chains[0] };
  return {
    frameSize: entry.Size,
    inlinedAt: chains.length === compiled.copies ? chains[compiled.copy] : undefined,
  };
}
