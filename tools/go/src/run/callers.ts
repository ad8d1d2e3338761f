/*
 * Finds the caller of the function that has passed a mark. The compiler doesn't see a mark as a call, so the stack has
 * no address for it. But the build knows which compiled function holds each mark, and Go's tables know the rest.
 */
import type { SourcePlace } from '@lockstep/test-harness/trace';
import { stackAt } from '../races/stack.ts';
import type { Frame } from './goroutines.ts';
import type { CompiledWrite } from './program.ts';
import { ownPlace, symbolsOf } from './symbols.ts';

/** In WebAssembly, Go's address of code is the function's index plus this, followed by 16 bits for a block. */
const FIRST_FUNCTION = 0x1000;
const BLOCKS = 0x10000;

/** Either the function has a frame of this size, or it was inlined at this place, if we can tell which. */
type Call = { readonly frameSize: number } | { readonly inlinedAt: readonly SourcePlace[] };

const calls = new WeakMap<CompiledWrite, Call>();

/** Returns a write's line, followed by the line that called its function, if that is in the solution. */
export function stackOfWrite(
  program: string,
  memory: Buffer,
  site: CompiledWrite,
  stackPointer: number,
): SourcePlace[] {
  try {
    let call = calls.get(site);
    if (call === undefined) calls.set(site, (call = callOf(program, site)));
    if ('inlinedAt' in call) return [...site.stack, ...call.inlinedAt];
    return [...site.stack, ...stackAt(program, memory, stackPointer + call.frameSize + 8).slice(0, 1)];
  } catch {
    // A solution that uses `unsafe` can mislead us. That must not change its run.
    return [...site.stack];
  }
}

function callOf(program: string, { stack: [own], within, compiled }: CompiledWrite): Call {
  const [first, last] = within;
  const frameAt = (block: number): Frame =>
    symbolsOf(program).unwind((FIRST_FUNCTION + compiled.index) * BLOCKS + block) as Frame;
  const placesIn = ({ Places }: Frame): SourcePlace[] => (Places ?? []).flatMap(ownPlace);

  const entry = frameAt(0);
  const start = placesIn(entry).at(-1);
  if (start?.file === own.file && start.line === first) return { frameSize: entry.Size };

  // Each inlined call has its own blocks. Their first ones are in the same order as the copies of the mark.
  const callers: SourcePlace[] = [];
  for (let block = 1; block < BLOCKS && frameAt(block).Places?.[0]?.endsWith(':0') === false; block++) {
    const [inner, caller] = placesIn(frameAt(block));
    const isInside = inner?.file === own.file && inner.line >= first && inner.line <= last;
    if (isInside && caller !== undefined && !callers.some(({ line }) => line === caller.line))
      callers.push(caller);
  }
  if (callers.length === 1) return { inlinedAt: callers };
  return {
    inlinedAt: callers.length === compiled.copies ? callers.slice(compiled.copy, compiled.copy + 1) : [],
  };
}
