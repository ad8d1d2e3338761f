import { msg } from '@lockstep/sentences';
import { writeWhole } from '@lockstep/files';
import type { RunDefect } from '@lockstep/test-harness/runner';
import { visibleLines, visibleText } from '@lockstep/test-harness/text';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { UsageError } from './exit.ts';

/** A bug in Lockstep; the command exits with 3. The message is printed, and the details go to a file. */
export class InternalError extends Error {
  override readonly name = 'InternalError';
  readonly details: string;

  constructor(message: string, details: string) {
    super(visibleText(message));
    this.details = details;
  }
}

/** Uses the first line of `text` as the message, and keeps the stack trace for the details. */
export function asInternalError(text: string): InternalError {
  const [first = ''] = text.split('\n');
  return new InternalError(`Internal error in Lockstep, not in the code under test: ${first}`, text);
}

/**
 * Returns the error for runs that produced no result. It's a usage error if the user's own suite threw, and an
 * internal error otherwise.
 */
export function faultOf(text: string, defects: readonly RunDefect[]): Error {
  const own = defects.find(({ place }) => place !== undefined);
  if (own === undefined) return asInternalError(text);
  const { test, message, place = '' } = own;
  return new UsageError(msg`The test ${test} threw an error at ${place}: ${message.replace(/\.$/, '')}.`);
}

/** Writes the details of an internal error to a file, and returns its path. */
export function writeErrorDetails(details: string): string | undefined {
  for (const folder of [resolve('.lockstep'), join(tmpdir(), 'lockstep')]) {
    try {
      const file = join(folder, 'fault.txt');
      const text = `Node ${process.version}\n${process.argv.slice(2).join(' ')}\n\n${details}\n`;
      writeWhole(file, visibleLines(text), { isPrivate: true });
      return file;
    } catch {
      // The current folder may be read-only, so try the next one.
    }
  }
  return undefined;
}
