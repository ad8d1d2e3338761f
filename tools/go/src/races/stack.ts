import type { SourcePlace } from '@lockstep/test-harness/trace';
import type { Frame } from '../run/goroutines.ts';
import { parseSolutionLocation, symbolsOf } from '../run/symbols.ts';

const MAX_FRAMES = 20;

const ownPlaces = new WeakMap<Frame, readonly SourcePlace[]>();

/** Returns the solution's lines on the running goroutine's stack, innermost first. */
export function stackAt(program: string, memory: Buffer, stackPointer: number): readonly SourcePlace[] {
  const frameAt = symbolsOf(program).unwind as (address: number) => Frame;
  let stack: readonly SourcePlace[] = [];
  for (let depth = 0, at = stackPointer; depth < MAX_FRAMES;) {
    const frame = frameAt(memory.readUIntLE(at - 8, 6) || 1);
    if (frame.Size === 0) break;
    let own = ownPlaces.get(frame);
    if (own === undefined) ownPlaces.set(frame, (own = ownPlacesIn(frame)));
    if (own.length > 0) stack = stack.length === 0 ? own : [...stack, ...own];
    // A library may be many calls deep when it reads a map.
    if (stack.length > 0) depth++;
    at += frame.Size + 8;
  }
  return stack;
}

/** The compiler wraps the call of a `go` or `defer` statement, and that wrapper is no caller. */
function ownPlacesIn({ Functions, Places }: Frame): SourcePlace[] {
  return (Places ?? []).flatMap((place, i) =>
    /\.(?:go|defer)wrap\d+$/.test(Functions?.[i] ?? '') ? [] : parseSolutionLocation(place),
  );
}
