import type { TestFrames } from '@lockstep/simulator/suite';
import { SourceMap, type SourceMapPayload } from 'node:module';
import { basename } from 'node:path';
import { stackOf } from '../compartment/stack.ts';

/** Defined at the end of a program that contains a user's tests; see `Program.hasSourceMap`. */
declare const programSourceMap: (() => string) | undefined;

const FRAME = /\.cjs:(\d+):(\d+)\)?$/;

/** Matches the sources of Lockstep and its packages. */
const OURS = /^(libs|labs)\/|^(test-harness|tools)\/([^/]+\/)?src\/|(^|\/)node_modules\/|^<program>$/;

let map: SourceMap | undefined;

/** Finds the frames of a user's test files in an error's stack. */
export function testFrames(error: unknown): TestFrames {
  if (typeof programSourceMap === 'undefined') return { stack: '', isThrower: false };
  const sources = (map ??= new SourceMap(JSON.parse(programSourceMap()) as SourceMapPayload));
  // A built-in function, such as `JSON.parse`, has a frame without a position.
  const frames = stackOf(error).filter((frame) => /^\s+at .*:\d+:\d+\)?$/.test(frame));
  const places = frames.map((frame) => {
    const [, line, column] = FRAME.exec(frame) ?? [];
    if (line === undefined) return undefined;
    const entry = sources.findEntry(Number(line) - 1, Number(column) - 1);
    if (!('originalSource' in entry) || OURS.test(entry.originalSource)) return undefined;
    return `at ${basename(entry.originalSource)}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
  });
  return {
    stack: places.filter((place) => place !== undefined).join('\n'),
    isThrower: places[0] !== undefined,
  };
}
