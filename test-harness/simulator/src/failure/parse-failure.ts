import * as z from 'zod';
import { upgradeFailure } from '../migrations/failure-file.ts';
import { cut, MAX_NAME } from '../trace/bounded.ts';
import { FAILURE_VERSION, type Failure } from './failure-file.ts';
import { excessInRun } from './run-file-limits.ts';

/**
 * Thrown if a text isn't a valid failure file. The message is worded to follow the file's name, as in "is not JSON".
 */
export class NotAFailureFile extends Error {
  override readonly name = 'NotAFailureFile';
}

/**
 * Parses a failure file of any release. Throws {@link NotAFailureFile} if the text is invalid or has another format.
 */
export function parseFailure(text: string): Failure {
  const excess = excessInRun(text);
  if (excess !== undefined) throw new NotAFailureFile(excess);
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw new NotAFailureFile('is not JSON');
  }
  const version = z.object({ version: z.string() }).safeParse(json).data?.version;
  if (version?.startsWith('lockstep-failure/') !== true) throw new NotAFailureFile('is not a failure file');
  if (version !== FAILURE_VERSION) {
    throw new NotAFailureFile(
      `has version "${cut(version, MAX_NAME)}", but this release reads ${FAILURE_VERSION}`,
    );
  }
  const result = upgradeFailure(json as object);
  if (result.success) return result.data;
  const issue = result.error.issues[0];
  const path = issue?.path.join('.') ?? '';
  throw new NotAFailureFile(
    `is damaged at "${cut(path, MAX_NAME)}": ${cut(issue?.message ?? 'unknown', MAX_NAME)}`,
  );
}
