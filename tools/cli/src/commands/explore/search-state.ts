import { writeWhole } from '@lockstep/files';
import type { SearchState } from '@lockstep/test-harness/explore';
import { existsSync, readFileSync } from 'node:fs';
import * as z from 'zod';

const VERSION = 'lockstep-search/3';

const count = z.int().min(0);
const overrides = z.record(z.string(), z.number());
/** A choice is stored as its site, domain and value. */
const choice = z.tuple([z.string(), count, count]);

const schema = z.strictObject({
  version: z.literal(VERSION),
  /** A hash of all the code that the runs used. */
  code: z.string(),
  runs: count,
  news: count,
  /** How many runs had each feature. */
  features: z.array(z.tuple([count, count])),
  kept: z.array(
    z.strictObject({
      test: z.string(),
      seed: z.string(),
      overrides,
      drawn: z.array(choice),
      news: z.array(count),
      events: count,
    }),
  ),
});

/** Loads the state of an earlier search. Returns `undefined` if the code has changed or the file is damaged. */
export function readSearchState(path: string, code: string): SearchState | undefined {
  if (!existsSync(path)) return undefined;
  try {
    const { kept, ...state } = schema.parse(JSON.parse(readFileSync(path, 'utf8')));
    if (state.code !== code) return undefined;
    const full = kept.map(({ drawn, ...run }) => ({
      ...run,
      drawn: drawn.map(([site, domain, value]) => ({ site, domain, value })),
    }));
    return { runs: state.runs, news: state.news, features: state.features, kept: full };
  } catch {
    return undefined;
  }
}

/** Saves a search's state, so that the next search of the same code can resume. */
export function writeSearchState(
  path: string,
  code: string,
  { runs, news, features, kept }: SearchState,
): void {
  const short = kept.map(({ drawn, ...run }) => ({
    ...run,
    drawn: drawn.map(({ site, domain, value }) => [site, domain, value]),
  }));
  writeWhole(path, JSON.stringify({ version: VERSION, code, runs, news, features, kept: short }));
}
