import { msg } from '@lockstep/sentences';
import { SizeLimitError, readLimited, type SizeLimit } from '@lockstep/files';
import { decodeLossy } from '@lockstep/test-harness/decode';
import { shapeOfJson } from '@lockstep/test-harness/text';

/** The limit on results. Node has no longer strings, so we can't write more. */
export const RESULTS_LIMIT = { mib: 512, name: 'the limit for results' } as const;

/** As in a failure file, whose sentences the results contain. */
export const MAX_JSON_DEPTH = 500;

/** Reads a JSON file. Throws {@link SizeLimitError}, a `SyntaxError`, or the file system's error. */
export function readJson(path: string, limit: SizeLimit): unknown {
  const text = decodeLossy(readLimited(path, limit));
  if (shapeOfJson(text).depth > MAX_JSON_DEPTH)
    throw new SizeLimitError(msg`${path} is nested more than ${MAX_JSON_DEPTH} levels deep, ${limit.name}.`);
  return JSON.parse(text);
}
