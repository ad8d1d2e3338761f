import { MessageError, msg } from '@lockstep/sentences';
import * as z from 'zod';
import { upgradeFailure } from '../migrations/failure-file.ts';
import { cut, MAX_NAME } from '../trace/bounded.ts';
import { FAILURE_VERSION, type Failure } from './failure-file.ts';
import { excessInRun } from './run-file-limits.ts';

/** Thrown if a text isn't a valid failure file. */
export class NotAFailureFile extends MessageError {
  override readonly name = 'NotAFailureFile';
}

/**
 * Parses a failure file of any release. Throws {@link NotAFailureFile} if the text is invalid or has another format.
 *
 * @param name what messages call the file.
 */
export function parseFailure(text: string, name = 'The file'): Failure {
  const excess = excessInRun(text, name);
  if (excess !== undefined) throw new NotAFailureFile(excess);
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw new NotAFailureFile(msg`${name} is not JSON.`);
  }
  const version = z.object({ version: z.string() }).safeParse(json).data?.version;
  if (version?.startsWith('lockstep-failure/') !== true)
    throw new NotAFailureFile(msg`${name} is not a failure file.`);
  if (version !== FAILURE_VERSION) {
    throw new NotAFailureFile(
      msg`${name} has version "${cut(version, MAX_NAME)}", but this release reads ${FAILURE_VERSION}.`,
    );
  }
  const result = upgradeFailure(json as object);
  if (result.success) return result.data;
  const issue = result.error.issues[0];
  const path = issue?.path.join('.') ?? '';
  throw new NotAFailureFile(
    msg`${name} is damaged at "${cut(path, MAX_NAME)}": ${cut(issue?.message ?? 'unknown', MAX_NAME)}.`,
  );
}
