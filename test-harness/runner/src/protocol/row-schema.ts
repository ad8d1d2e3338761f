import * as z from 'zod';
import {
  contradictsSchema,
  filmSchema,
  focusSchema,
  historySchema,
  linesSchema,
  phraseSchema,
  quickPhraseSchema,
} from '@lockstep/simulator/failure';
import { MAX_NAME, MAX_TEXT } from '@lockstep/simulator/trace';
import { TRACE_KINDS, withMessageText } from '@lockstep/simulator/trace';
import { MAX_PLACES } from '../compartment/inserted-text.ts';
import type { RunResult } from '@lockstep/simulator/suite';
import type { ChildMessage } from './wire.ts';

/*
 * A child isn't trusted, so the shape and size of its messages are checked. Text that the code under test controls is
 * truncated at its source; see `bounded.ts`.
 */

const count = z.number().min(0).max(Number.MAX_SAFE_INTEGER);
const text = z.string().max(MAX_TEXT);
const name = z.string().max(MAX_NAME);
const verdictBase = {
  kind: z.enum(['safety', 'liveness', 'budget', 'crash', 'hang']),
  property: text,
  message: text,
  phrase: phraseSchema.exactOptional(),
  node: name.exactOptional(),
  atMs: count,
};

const verdictSchema = z.discriminatedUnion('status', [
  z.strictObject({ status: z.literal('pass') }),
  z.strictObject({
    status: z.literal('fail'),
    ...verdictBase,
    stack: text.exactOptional(),
    notImplemented: z.literal(true).exactOptional(),
    doubt: z.strictObject({ message: text, phrase: phraseSchema.exactOptional() }).exactOptional(),
    explanation: z
      .strictObject({
        ...verdictBase,
        event: z.int().exactOptional(),
        details: z
          .array(z.strictObject({ message: text, phrase: phraseSchema.exactOptional() }))
          .exactOptional(),
      })
      .exactOptional(),
  }),
]);

const traceEventSchema = z.strictObject({
  sequence: count,
  atUs: count,
  kind: z.enum(TRACE_KINDS),
  node: name.exactOptional(),
  parent: count.exactOptional(),
  message: name.exactOptional(),
  text: text,
  phrase: quickPhraseSchema.exactOptional(),
  property: text.exactOptional(),
  contradicts: contradictsSchema.exactOptional(),
});

/** Validates a list with hundreds of thousands of items. The schema is compiled for speed when it's first used. */
function longListOf<Item extends z.ZodType>(item: Item): z.ZodLazy<z.ZodArray<Item>> {
  return z.lazy(() => z.compile(z.array(item)));
}

const traceSchema = longListOf(traceEventSchema).transform((events) => events.map(withMessageText));
const phrasesSchema = z.array(z.tuple([text, quickPhraseSchema]).readonly());

const stateSchema = z.union([
  z.tuple([count, count, name, name, text.nullable()]).readonly(),
  z.tuple([count, count, name, name, text.nullable(), text]).readonly(),
]);

const resultSchema: z.ZodType<RunResult> = z.strictObject({
  test: name,
  seed: name,
  verdict: verdictSchema,
  reached: z.array(name).max(200),
  traceHash: z.string().regex(/^[0-9a-f]{0,64}$/),
  simulatedMs: count,
  counters: z.strictObject({
    calls: count,
    messages: count,
    bytes: count,
    events: count,
    timers: count,
    diskWrites: count,
    diskBytes: count,
  }),
  faults: z.record(name, count),
  quietPeriods: count.exactOptional(),
  behaviors: z.record(text, count).exactOptional(),
  bounds: z
    .array(
      z.strictObject({
        name,
        value: z.number(),
        atLeast: z.number().exactOptional(),
        atMost: z.number().exactOptional(),
      }),
    )
    .max(1000),
  plan: z.unknown().default(null),
  actions: z
    .array(
      z.tuple([
        z.enum(['event', 'receive', 'call', 'reply', 'disk', 'output', 'timer', 'draw']),
        z.number(),
        z.union([z.string(), z.number()]),
        z.number(),
      ]),
    )
    .exactOptional(),
  exploration: z
    .strictObject({
      effects: z.record(name, count),
      orderHash: z.string().max(4096),
      features: z.array(count).max(4_000),
      drawn: z.array(z.strictObject({ site: name, domain: count, value: count })).max(100_000),
    })
    .exactOptional(),
  trace: traceSchema.exactOptional(),
  states: longListOf(stateSchema).exactOptional(),
  phrases: phrasesSchema.exactOptional(),
  lines: z.lazy(() => z.compile(linesSchema)).exactOptional(),
  focus: focusSchema.exactOptional(),
  fieldHistory: historySchema.exactOptional(),
  // A bug in a painter must not cost the user the run.
  film: filmSchema.catch({ width: 0, height: 0, frames: [], isSampled: false }).exactOptional(),
  hints: z
    .strictObject({
      replicationScopes: z.array(name).exactOptional(),
      sharding: z.strictObject({ field: name, reassigned: name }).exactOptional(),
    })
    .exactOptional(),
  choices: z.array(z.strictObject({ site: name, domain: count, value: count })).exactOptional(),
});

const run = z.int().min(0);

/** A message from a run child, without its token. */
const childMessageSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('lab'), lab: z.unknown() }),
  z.strictObject({ kind: z.literal('compiled'), data: z.string() }),
  z.strictObject({ kind: z.literal('start'), run }),
  z.strictObject({
    kind: z.literal('row'),
    run,
    wallMs: count,
    cpuMs: count,
    result: resultSchema,
    places: z.array(count).max(MAX_PLACES).exactOptional(),
  }),
  z.strictObject({
    kind: z.literal('hang'),
    run,
    node: name.exactOptional(),
    atMs: count,
    cpuMs: count,
    of: z.enum(['event', 'run']),
    stack: text,
    trace: traceSchema.exactOptional(),
    phrases: phrasesSchema.exactOptional(),
    fieldHistory: historySchema.exactOptional(),
  }),
  z.strictObject({ kind: z.literal('defect'), run, message: text }),
  z.strictObject({ kind: z.literal('suspect'), run, cpuMs: count, eventCpuMs: count }),
  z.strictObject({
    kind: z.literal('repeat'),
    test: name,
    seed: name,
    message: text,
    phrase: phraseSchema,
    subject: text,
    isAdvice: z.boolean(),
    runCpuMs: count,
  }),
  z.strictObject({ kind: z.literal('beat'), cpuMs: count }),
  z.strictObject({ kind: z.literal('end') }),
]);

const lineSchema = z.looseObject({ token: z.string() });

/**
 * Parses a line from a run child.
 *
 * @returns the message, an error if the message is malformed, or `undefined` if the line lacks the token.
 */
export function parseChildLine(line: string, token: string): ChildMessage | z.ZodError | undefined {
  let json: unknown;
  try {
    json = JSON.parse(line);
  } catch {
    return undefined;
  }
  const outer = lineSchema.safeParse(json);
  if (!outer.success || outer.data.token !== token) return undefined;
  const { token: _, ...message } = outer.data;
  const parsed = childMessageSchema.safeParse(message);
  return parsed.success ? parsed.data : parsed.error;
}

/** Describes the first schema violation, with its path. */
export function firstIssue({ issues: [issue] }: z.ZodError): string {
  return `${issue?.path.join('.') ?? ''}: ${issue?.message ?? ''}`;
}
