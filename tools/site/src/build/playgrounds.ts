import type { LabInfo } from '@lockstep/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import type { Guide } from '../playground/guide.ts';
import type { PlaygroundRun } from '../playground/take.ts';

/** A lab's guide, and the recorded solutions to its challenges. */
export interface Playground {
  readonly lab: string;
  readonly guide: Guide;
  readonly recordings: Readonly<Record<string, PlaygroundRun>>;
}

const texts = z.array(z.string());
/** The schema of a call of a lab's `Cluster`. */
export const call = z.tuple([z.string()], z.unknown());
const action = z.strictObject({ call, via: call.optional(), says: z.string().optional() });
/** The schema of a run's opening. */
export const opening = z.strictObject({
  servers: z.int().min(1),
  settings: z.record(z.string(), z.unknown()).optional(),
  moves: z.array(action.extend({ atMs: z.int().min(0) })).optional(),
  startMs: z.int().min(0).optional(),
  isPaused: z.boolean().optional(),
});
const challenge = z.strictObject({
  id: z.string().regex(/^(?!free$)[a-z0-9-]+$/),
  title: z.string(),
  goal: z.string(),
  hint: z.string(),
  lesson: z.string(),
  steps: texts.default([]),
  opening: opening.partial().optional(),
  bug: z.string().optional(),
  hasCrashes: z.boolean().optional(),
  losesDisks: z.boolean().optional(),
  ignores: texts.optional(),
  breaks: texts.optional(),
});
const kind = z.strictObject({
  name: z.string(),
  tone: z.enum(['plain', 'active', 'good', 'warn', 'bad']),
  match: z.string(),
  isMinor: z.boolean().optional(),
});

/** Every field has a default, so a lab needs no file at all. */
const guideSchema = z.strictObject({
  name: z.string().default('code'),
  about: z
    .string()
    .default('Crash servers, cut links and drop messages. Then rewind and try something else.'),
  needs: z.string().default(''),
  glossary: texts.default([]),
  steps: texts.default([]),
  latencyMs: z.int().min(2).default(40),
  messages: z.array(kind).default([{ name: 'request', tone: 'active', match: '' }]),
  opening: opening.default({ servers: 3 }),
  ignores: texts.optional(),
  checks: z.array(action).default([]),
  challenges: z.array(challenge).default([]),
});

/** Reads a JSON file. A missing file counts as an empty object. */
export function readJson(path: string): unknown {
  try {
    return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8').replace(/^\uFEFF/, '')) : {};
  } catch (error) {
    throw new Error(`${path} isn't valid JSON.`, { cause: error });
  }
}

/** Reads a lab's playground from its `picture` folder. Throws an error that names the file and the faulty field. */
export function playgroundOf({ id: lab, folder }: Pick<LabInfo, 'id' | 'folder'>): Playground {
  const read = (name: string): unknown => readJson(join(folder, 'picture', name));
  const { data, error } = guideSchema.safeParse(read('playground.json'));
  if (error !== undefined)
    throw new Error(`${join(folder, 'picture', 'playground.json')}: ${z.prettifyError(error)}`);
  const hasTests = existsSync(join(folder, 'src/test.ts'));
  return {
    lab,
    guide: { ...(data as Guide), hasTests },
    recordings: read('recordings.json') as Playground['recordings'],
  };
}
