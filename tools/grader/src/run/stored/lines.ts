import { appendText } from '@lockstep/files';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type * as z from 'zod';

/** Reads a file of JSON lines. Skips truncated or invalid lines, so their runs are repeated. */
export function readLines<Line>(file: string, schema: z.ZodType<Line>): Line[] {
  if (!existsSync(file)) return [];
  return readFileSync(file, 'utf8')
    .split('\n')
    .flatMap((line) => {
      try {
        return [schema.parse(JSON.parse(line))];
      } catch {
        return [];
      }
    });
}

/** Appends a JSON line, creating the file if necessary. */
export function appendLine(file: string, line: object): void {
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  appendText(file, `${JSON.stringify(line)}\n`, { isPrivate: true, isScratch: true });
}
