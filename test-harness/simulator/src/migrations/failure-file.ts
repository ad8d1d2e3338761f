import type { Phrase, Value } from '@lockstep/sentences';
import * as z from 'zod';
import { failureSchema, REVISION, type Failure } from '../failure/failure-file.ts';
import { phraseSchemaOf } from '../failure/phrase-schema.ts';
import { FIRST_ISSUE_ONLY } from '../failure/run-file-limits.ts';
import { cutPhrase, isPhrase } from '../trace/bounded.ts';
import { upgradeEvent } from './event.ts';
import { upgradeViolation } from './violation.ts';

/** In release eecf59b6, a phrase gained a level of nesting each time its text was repeated. */
const MAX_DEPTH = 200;

/** The files of 2.0.0 have no focus. */
const revision3Schema = failureSchema.omit({ focus: true }).extend({ revision: z.literal(3) });

/** The files of 1.9.0 and before. Those of the first three releases have no revision. */
const olderSchema = revision3Schema
  .omit({ lockstepVersion: true })
  .partial({ runIdentity: true, why: true })
  .extend({
    revision: z.literal(2).exactOptional(),
    phrases: z.array(z.tuple([z.string(), phraseSchemaOf(MAX_DEPTH)]).readonly()).exactOptional(),
  });

type Revision3 = z.infer<typeof revision3Schema>;
type OlderFailure = z.infer<typeof olderSchema>;

/** Validates a failure file of any revision, and upgrades it to today's. */
export function upgradeFailure(json: { readonly revision?: unknown }): z.ZodSafeParseResult<Failure> {
  return schemaOf(json.revision).safeParse(json, FIRST_ISSUE_ONLY);
}

function schemaOf(revision: unknown): z.ZodType<Failure> {
  if (revision === undefined || revision === 2)
    return olderSchema.transform(toRevision3).transform(toRevision4);
  return revision === 3 ? revision3Schema.transform(toRevision4) : failureSchema;
}

function toRevision4(failure: Revision3): Failure {
  return { ...failure, revision: REVISION };
}

function toRevision3(older: OlderFailure): Revision3 {
  const failure = older.revision === undefined ? toRevision2(older) : older;
  const { runIdentity = '', why = [], verdict } = failure;
  return {
    ...failure,
    revision: 3,
    lockstepVersion: null,
    runIdentity,
    why,
    verdict: upgradeViolation(verdict),
  };
}

function toRevision2(failure: OlderFailure): OlderFailure {
  const { trace } = failure;
  const phrases = new Map(failure.phrases?.map(([text, phrase]) => [text, flattened(phrase)]));
  return {
    ...failure,
    revision: 2,
    ...(failure.phrases === undefined ? {} : { phrases: [...phrases] }),
    trace: trace && {
      ...trace,
      events: trace.events.map((event) => upgradeEvent(event, phrases.get(event.text))),
    },
  };
}

function flattened(phrase: Phrase): Phrase {
  return cutPhrase(withoutListsOfOne(phrase));
}

function withoutListsOfOne({ id, values }: Phrase): Phrase {
  const parts: unknown = values['parts'];
  const isList = id === 'trace/one by one' || id === 'trace/at once';
  const only: unknown = isList && Array.isArray(parts) && parts.length === 1 ? parts[0] : undefined;
  if (isPhrase(only)) return withoutListsOfOne(only);
  const inner = (value: Value): Value =>
    typeof value !== 'object' ? value : isPhrase(value) ? withoutListsOfOne(value) : value.map(inner);
  return { id, values: Object.fromEntries(Object.entries(values).map(([name, one]) => [name, inner(one)])) };
}
