import { LineIndex, type Failure } from '@lockstep/test-harness/trace';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { codeFolders, findCitedFile } from '../code/cited-files.ts';
import { culpritOf } from '../failures/code-frame.ts';

/** A stack frame, as vitest passes it to reporters and editors. */
interface Frame {
  readonly method: string;
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** A place in the code, as reports and compilers print it: `raft.ts:212` or `work/raft/raft.ts:212:7`. */
const PLACE = /([^\s():"'`（），：]+\.m?ts):(\d+)(?::(\d+))?/g;

/** Carries a report through vitest. Its stack has the lines that the report cites, and none of Lockstep's own. */
export class ReportError extends Error {
  override readonly name = 'Lockstep';
  /** vitest takes these frames as they are. It would send the frames of `stack` through its own source maps. */
  readonly stacks: readonly Frame[];

  constructor(report: string, frames: readonly Frame[]) {
    super(report);
    this.stacks = frames;
    // vitest prints errors with equal stacks only once, so the stack must include the report.
    const calls = frames.map(({ file, line, column }) => `    at ${file}:${line}:${column}`);
    this.stack = [`${this.name}: ${report}`, ...calls].join('\n');
  }
}

/** Returns the frames of a failure's report. Its marked line comes first, because vitest quotes the first frame. */
export function framesOfReport(report: string, failure: Failure): Frame[] {
  const index = new LineIndex(failure.lines);
  const culprit = culpritOf(failure, index);
  const marked = culprit === undefined ? '' : index.nameOf(culprit.line);
  return framesIn(`${marked}\n${report}`, codeFolders(failure));
}

/**
 * Finds the places in a text that exist in the current folder or in one of `folders`. Like a terminal that turns paths
 * into links, it reads the text, because a sentence or a compiler's message holds its places only as text.
 */
export function framesIn(text: string, folders: readonly string[] = []): Frame[] {
  const frames = new Map<string, Frame>();
  for (const [, name = '', line, column = '1'] of text.matchAll(PLACE)) {
    const file = existsSync(name) ? resolve(name) : findCitedFile(name, folders);
    const key = `${file}:${line}`;
    if (file === undefined || frames.has(key)) continue;
    frames.set(key, { method: '', file, line: Number(line), column: Number(column) });
  }
  return [...frames.values()];
}
