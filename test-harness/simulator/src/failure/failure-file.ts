import * as z from 'zod';
import { TRACE_KINDS } from '../trace/event.ts';
import { contradictsSchema, phraseSchema, phraseSchemaOf } from './phrase-schema.ts';
import { MAX_OLD_DEPTH, REVISION, upgradeFailure } from './upgrade.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { RunResult } from '../suite/run.ts';
import { nodesOf, selectNews } from '../trace/news.ts';
import { condensedStates } from '../trace/condensed-states.ts';
import type { StateChange } from '../trace/states.ts';
import { Phrases, violationText } from '../trace/phrases.ts';
import { shownTexts } from '../trace/shown-texts.ts';
import { whyPath } from '../trace/why/path.ts';
import type { WhyStep } from '../trace/why/step.ts';
import { visibleText } from '../trace/visible-text.ts';

/** The format of a failure file. Raised when a reader of the old one would misread the new one. */
export const FAILURE_VERSION = 'lockstep-failure/1';

const bundle = z.strictObject({
  name: z.string().describe('For people: a folder name, `reference`, or `reference + <patch>`.'),
  hash: z.string().describe('SHA-256 over the sources, in hex.'),
});

const event = z.strictObject({
  sequence: z.int().describe("Position in the run's total order."),
  atUs: z.number().describe('Virtual time in µs.'),
  kind: z.enum(TRACE_KINDS),
  node: z.string().exactOptional().describe('Where it happened; absent for the script and the world.'),
  parent: z.int().exactOptional().describe('Sequence of the event that caused this one.'),
  message: z
    .string()
    .exactOptional()
    .describe('Link and number, the same for the sending and the arrival of one message.'),
  text: z.string().describe('One line for people.'),
  phrase: phraseSchema.exactOptional(),
  property: z.string().exactOptional().describe('For a violation: the property, as `text` names it.'),
  contradicts: contradictsSchema.exactOptional(),
});

const kind = z.enum(['safety', 'liveness', 'budget', 'crash', 'hang']);

/** The addition of a look inside the implementation to a verdict: the first broken invariant of its own. */
export const explanationSchema = z.strictObject({
  kind,
  property: z.string(),
  message: z.string(),
  phrase: phraseSchema.exactOptional(),
  node: z.string().exactOptional(),
  atMs: z.number(),
});

/** Handlers of the implementation that threw: seldom what broke, and often why. */
const thrownSchema = z.strictObject({
  times: z.int().describe('How often, in the whole run.'),
  node: z.string().describe('Where it happened first.'),
  atMs: z.number().describe('When, in virtual time.'),
  message: z.string().describe('Which handler threw what, and where in the code.'),
});

/** The verdict of a failing run, as artefacts and reports write it. */
export const failureVerdictSchema = z.strictObject({
  status: z.literal('fail'),
  kind,
  property: z.string().describe("The broken property, in the field's words."),
  message: z.string().describe('What was seen, against which rule.'),
  phrase: phraseSchema.exactOptional(),
  node: z.string().exactOptional(),
  atMs: z.number().describe('Virtual time of the failure in ms.'),
  stack: z.string().exactOptional().describe("The submission's own frames, when its code threw."),
  notImplemented: z
    .literal(true)
    .exactOptional()
    .describe('The code says itself that it is yet to be written.'),
  explanation: explanationSchema
    .exactOptional()
    .describe('The first invariant that was seen broken inside, usually earlier and nearer to the cause.'),
});

const change = z.union([
  z.tuple([z.int(), z.number(), z.string(), z.string(), z.string().nullable()]),
  z.tuple([z.int(), z.number(), z.string(), z.string(), z.string().nullable(), z.string()]),
]);

/** The file that one failing run writes, and `lockstep replay` reads. */
export const failureSchema = z.strictObject({
  version: z.literal(FAILURE_VERSION),
  revision: z
    .literal(REVISION)
    .exactOptional()
    .describe('Absent in files of the first three releases. Those are upgraded when they are read.'),
  lab: z.string(),
  contract: z.string().describe("The version of the lab's contract that the run used."),
  nodeMajor: z
    .int()
    .describe('Major version of Node. 20, 22, 24 and 26 give the same run; another one may not.'),
  runIdentity: z
    .string()
    .exactOptional()
    .describe(
      'Version of Node and hashes of harness and suite: all that decides a run beside code, test and seed. ' +
        'Absent in files that are older than this property.',
    ),
  test: z.strictObject({
    id: z.string(),
    title: z.string(),
    about: z.string().describe('What the test checks, and where to read about it.'),
  }),
  seed: z.string(),
  overrides: z.record(z.string(), z.number()).describe("Choices that replace the seed's own, by site."),
  plan: z.unknown().describe('The fault schedule and workload that the test drew.'),
  implementation: bundle,
  source: z
    .strictObject({
      kind: z.enum(['reference', 'folder']),
      path: z.string().exactOptional().describe('The folder, from where the command was run.'),
      patch: z.string().exactOptional().describe('The bug file that was applied to the reference.'),
    })
    .describe('Where the implementation was loaded from.'),
  layers: z
    .record(
      z.string(),
      bundle.extend({
        path: z.string().exactOptional(),
        lab: z
          .string()
          .exactOptional()
          .describe("The lab whose reference it is, if that is not the layer's own."),
      }),
    )
    .describe('The implementations below, by lab; without a path: a reference.'),
  suites: z.array(z.string()).describe("Suite files beside the lab's own."),
  verdict: failureVerdictSchema,
  traceHash: z.string().describe('64-bit hash over all events of the run, in hex.'),
  simulatedMs: z.number(),
  events: z.int().describe('Events of the whole run.'),
  reached: z.array(z.string()).describe('Situations that the run had reached.'),
  threw: thrownSchema
    .exactOptional()
    .describe('Handlers that threw before the failure; their callers were told that the call failed.'),
  why: z
    .array(
      z.strictObject({
        sequence: z.int().describe('Of the event, in the order of the run.'),
        atUs: z.number().describe('Virtual time in µs.'),
        kind: z.enum(TRACE_KINDS),
        node: z.string().exactOptional().describe('Where it happened.'),
        from: z.string().exactOptional().describe('Who sent the message that set it off.'),
        text: z.string().describe('What happened, as the rest of a sentence about the node.'),
      }),
    )
    .exactOptional()
    .describe(
      'The events that led to the failure, in order. Absent in files that are older than this property.',
    ),
  states: z
    .array(change)
    .exactOptional()
    .describe(
      'What nodes held when: the sequence number of an event, its virtual time in µs, the node, a name, the value ' +
        'from then on (null: none), and what the change means. Absent in older files, and where nothing is known.',
    ),
  phrases: z
    .array(z.tuple([z.string(), phraseSchemaOf(MAX_OLD_DEPTH)]).readonly())
    .exactOptional()
    .describe('What texts of steps, states and events say as data, each with its text.'),
  trace: z
    .strictObject({
      nodes: z.array(z.string()).describe('All nodes that took part.'),
      total: z.int().describe('Events recorded.'),
      events: z.array(event).describe('Those that tell what happened, in order.'),
    })
    .nullable()
    .describe('Null when there is no recording: the run has taken its process down, and not by hanging.'),
});

type StateRow = NonNullable<Failure['states']>[number];

/** One failing run, ready to be written, shown and replayed. */
export type Failure = z.infer<typeof failureSchema>;

/** The contents of a failure file beyond the run's own result. */
export type FailureContext = Pick<
  Failure,
  'lab' | 'contract' | 'nodeMajor' | 'test' | 'implementation' | 'source' | 'layers' | 'suites' | 'overrides'
> &
  Required<Pick<Failure, 'runIdentity'>>;

/** Makes the artefact of a failing run; `undefined` for a run that passed. */
export function makeFailure(run: RunResult, context: FailureContext): Failure | undefined {
  if (run.verdict.status === 'pass') return undefined;
  const { trace } = run;
  const phrases = new Phrases(run.phrases);
  const why = whyPath(trace ?? [], run.states ?? [], noteOf(run.verdict.explanation), phrases, run.hints);
  return {
    version: FAILURE_VERSION,
    revision: REVISION,
    lab: context.lab,
    contract: context.contract,
    nodeMajor: context.nodeMajor,
    runIdentity: context.runIdentity,
    test: context.test,
    seed: run.seed,
    overrides: context.overrides,
    plan: run.plan ?? null,
    implementation: context.implementation,
    source: context.source,
    layers: context.layers,
    suites: context.suites,
    verdict: { ...run.verdict },
    traceHash: run.traceHash,
    simulatedMs: run.simulatedMs,
    events: run.counters.events,
    reached: [...run.reached].sort(),
    ...thrownIn(trace ?? []),
    why,
    ...recordingOf(trace, run.states ?? [], why, phrases),
  };
}

/** The events that tell most, those among them that led to the failure, and what nodes held at each. */
function recordingOf(
  trace: readonly TraceEvent[] | undefined,
  states: readonly StateChange[],
  why: readonly WhyStep[],
  phrases: Phrases,
): Pick<Failure, 'trace' | 'states' | 'phrases'> {
  if (trace === undefined) return { trace: null };
  const chosen = new Set([...selectNews(trace), ...why].map(({ sequence }) => sequence));
  const events = trace.filter(({ sequence }) => chosen.has(sequence));
  const held = condensedStates(states, events).map((change) => [...change] as StateRow);
  return {
    trace: { nodes: nodesOf(trace), total: trace.length, events },
    ...(held.length === 0 ? {} : { states: held }),
    phrases: phrases.entries(shownTexts([], held, why)),
  };
}

/** As the trace words it. */
function noteOf(explanation: z.infer<typeof explanationSchema> | undefined): string | undefined {
  return explanation === undefined ? undefined : violationText(explanation.property, explanation.message);
}

function thrownIn(trace: readonly TraceEvent[]): Pick<Failure, 'threw'> {
  const all = trace.filter(({ kind: what }) => what === 'threw');
  const [first] = all;
  if (first?.node === undefined) return {};
  return {
    threw: { times: all.length, node: first.node, atMs: first.atUs / 1000, message: first.text },
  };
}

/** Thrown for a text that is no failure file; the message is a sentence for its reader. */
export class NotAFailureFile extends Error {
  override readonly name = 'NotAFailureFile';
}

/** Reads a failure file. Throws {@link NotAFailureFile} when it is none, or of another format. */
export function parseFailure(text: string): Failure {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw new NotAFailureFile('is not JSON');
  }
  const version = readVersion(json);
  if (version?.startsWith('lockstep-failure/') !== true) throw new NotAFailureFile('is not a failure file');
  if (version !== FAILURE_VERSION) {
    throw new NotAFailureFile(`has the version "${version}", and this version reads ${FAILURE_VERSION}`);
  }
  const result = failureSchema.safeParse(json);
  if (result.success) return upgradeFailure(result.data);
  const issue = result.error.issues[0];
  const path = issue?.path.join('.') ?? '';
  throw new NotAFailureFile(`is damaged at "${path}": ${issue?.message ?? 'unknown'}`);
}

/**
 * The fault in few words: the broken property, or for code that broke by itself how it did. Safe to show: code
 * that imitates our own errors names a property of its own.
 */
export function headline(verdict: { readonly kind: string; readonly property: string }): string {
  const { kind } = verdict;
  const property = visibleText(verdict.property);
  if (kind === 'hang') return 'hang';
  if (kind === 'not-reached') return `not reached: ${property}`;
  if (kind === 'crash') return property === 'no crash' ? 'crash' : `crash (${property})`;
  return property;
}

/** The file name of a failure: `raft-B-backup-3.json`. */
export function failureFileName(test: string, seed: string): string {
  return `${`${test}-${seed}`.replace(/[^A-Za-z0-9._-]+/g, '-')}.json`;
}

function readVersion(json: unknown): string | undefined {
  if (typeof json !== 'object' || json === null || !('version' in json)) return undefined;
  return typeof json.version === 'string' ? json.version : undefined;
}
