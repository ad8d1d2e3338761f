import type { SourcePlace } from '@lockstep/test-harness/trace';
import { locatorOf } from './layouts.ts';

/** The length of `callers` in guest/bridge/callers.go. */
const CALLERS = 6;

/** Returns the solution's lines that are sending or saving, innermost first. It only reads the instance's memory. */
export function callersAt(program: string, memory: Buffer, address: number, length = CALLERS): SourcePlace[] {
  try {
    return Array.from({ length }, (_, i) => memory.readUIntLE(address + 8 * i, 6))
      .map(locatorOf(program))
      .flatMap(ownPlace);
  } catch {
    // A solution that uses `unsafe` can mislead us. That must not change its run.
    return [];
  }
}

/** Reads a `file:line` of the compiled program. The result is empty unless it's in the solution. */
export function ownPlace(text: string): SourcePlace[] {
  const [, file, line] = /^solution(?:@v0\.0\.0)?\/(.+):(\d+)$/.exec(text) ?? [];
  return file === undefined ? [] : [{ file, line: Number(line) }];
}
