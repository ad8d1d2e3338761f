import * as z from 'zod';
import { TRACE_KINDS } from '../trace/event.ts';
import { circumstancesOf } from './circumstances.ts';
import { filmSchema } from './film-schema.ts';
import { filmAt, textsOfFilm } from '../picture/film.ts';
import { linesSchema } from './lines-schema.ts';
import { linesOfEvents } from '../trace/source-lines.ts';
import { profileIn } from './profile.ts';
import { contradictsSchema, phraseSchema } from './phrase-schema.ts';
import type { TraceEvent, WhyStep } from '../trace/event.ts';
import type { RunResult } from '../suite/run.ts';
import { propertyOf } from '../suite/properties.ts';
import { nodesOf, selectKeyEvents } from '../trace/key-events.ts';
import { condensedStates } from '../trace/condensed-states.ts';
import { clearingEvents } from '../trace/empty-replies.ts';
import { packetOf } from '../trace/packets.ts';
import { Phrases, violationText } from '../trace/phrases.ts';
import { lastPrints, printsIn } from '../trace/prints.ts';
import { shownTexts } from '../trace/shown-texts.ts';
import { whyPath } from '../explain/path/path.ts';

/** The format of failure files. Increase it when an old reader would misread a new file. */
export const FAILURE_VERSION = 'lockstep-failure/1';

/** Counts the changes within that format. Each one has a step in `migrations/failure-file.ts`. */
export const REVISION = 4;

/** A file keeps the pictures of its path, and of this many of its last events. A class has thousands of files. */
const LAST_PICTURES = 60;

const bundle = z.strictObject({
  name: z.string().describe('A display name: a folder name, `reference`, or `reference + <patch>`.'),
  hash: z.string().describe('The SHA-256 hash of the sources, in hex.'),
});

const event = z.strictObject({
  sequence: z.int().describe('The position of the event among all events in the run.'),
  atUs: z.number().describe('Virtual time in µs.'),
  kind: z.enum(TRACE_KINDS),
  node: z
    .string()
    .exactOptional()
    .describe(
      'The node on which the event happened. Absent for events that come from the test script or the ' +
        'simulator.',
    ),
  parent: z.int().exactOptional().describe('The sequence number of the event that caused this one.'),
  message: z
    .string()
    .exactOptional()
    .describe(
      'Identifies a message by its network link and sequence number. The send event and the delivery event ' +
        'have the same value.',
    ),
  text: z.string().describe('The event in English, for display.'),
  phrase: phraseSchema.exactOptional(),
  property: z
    .string()
    .exactOptional()
    .describe('For a violation: the name of the property, as it appears in `text`.'),
  contradicts: contradictsSchema.exactOptional(),
});

const kind = z.enum(['safety', 'liveness', 'budget', 'crash', 'hang']);

const told = z.strictObject({
  message: z.string().describe('The sentence in English.'),
  phrase: phraseSchema.exactOptional(),
});

/** Validates the doubt about a failure. */
export const doubtSchema = told.describe('Why `go test` might not fail here. The grader holds the grade.');

/** Validates the explanation of a failure. */
export const explanationSchema = z.strictObject({
  kind,
  property: z.string(),
  message: z.string(),
  phrase: phraseSchema.exactOptional(),
  node: z.string().exactOptional(),
  atMs: z.number(),
  event: z.int().exactOptional().describe('The sequence number of the deciding event in the trace.'),
  details: z.array(told).exactOptional().describe('Further paragraphs.'),
});

/** Validates the range that a report suggests. */
export const focusSchema = z
  .strictObject({ node: z.string(), fromMs: z.number(), toMs: z.number() })
  .describe('The node that went wrong, and the range of virtual time that a replay lists to show how.');

/** The handlers that threw. An exception is rarely the violation itself, but it's often the cause. */
const thrownSchema = z.strictObject({
  times: z.int().describe('How many times a handler threw during the run.'),
  node: z.string().describe('The node on which a handler first threw.'),
  atMs: z.number().describe('The virtual time at which a handler first threw, in ms.'),
  message: z.string().describe('The handler, the error and its location in the code.'),
  phrase: phraseSchema.exactOptional(),
});

/** Validates a failing verdict, as failure files and reports store it. */
export const failureVerdictSchema = z.strictObject({
  status: z.literal('fail'),
  kind,
  property: z.string().describe('The name of the violated property.'),
  message: z.string().describe('What happened, and which rule it breaks.'),
  phrase: phraseSchema.exactOptional(),
  node: z.string().exactOptional(),
  atMs: z.number().describe('The virtual time of the failure, in ms.'),
  stack: z.string().exactOptional().describe("The submission's stack frames, if its code threw."),
  notImplemented: z.literal(true).exactOptional().describe('True if the code threw `NotImplemented`.'),
  doubt: doubtSchema.exactOptional(),
  explanation: explanationSchema
    .exactOptional()
    .describe(
      "The first thing that went wrong. If it has the verdict's property and time, it only describes the " +
        'circumstances.',
    ),
});

const change = z.union([
  z.tuple([z.int(), z.number(), z.string(), z.string(), z.string().nullable()]),
  z.tuple([z.int(), z.number(), z.string(), z.string(), z.string().nullable(), z.string()]),
]);

/** Validates the file that a failing run writes and `lockstep replay` reads. */
export const failureSchema = z.strictObject({
  version: z.literal(FAILURE_VERSION),
  revision: z.literal(REVISION).describe('Lockstep upgrades a file with a lower revision when it reads it.'),
  lockstepVersion: z
    .string()
    .nullable()
    .describe('The version of Lockstep that recorded the run. Null in an upgraded file of 1.9.0 or before.'),
  lab: z.string(),
  contract: z.string().describe("The version of the lab's contract that the run used."),
  nodeMajor: z.int().describe('The major version of Node. Another one may not produce the same run.'),
  runIdentity: z
    .string()
    .describe(
      'The Node version and the hashes of the harness and the suite. Together with the code, the test and ' +
        'the seed, they determine the run.',
    ),
  test: z.strictObject({
    id: z.string(),
    title: z.string(),
    about: z.string().describe('What the test checks, and where to read about it.'),
  }),
  seed: z.string(),
  overrides: z
    .record(z.string(), z.number())
    .describe("Values that override the seed's random choices, keyed by where each choice is made."),
  plan: z.unknown().describe('The random fault schedule and workload of the test.'),
  implementation: bundle,
  dialect: z
    .strictObject({ id: z.literal('go'), edition: z.string(), compiler: z.string() })
    .exactOptional()
    .describe("For a submission in Go: the year of its interface, and the compiler's version."),
  source: z
    .strictObject({
      kind: z.enum(['reference', 'folder']),
      path: z.string().exactOptional().describe('The folder, relative to where the command ran.'),
      patch: z.string().exactOptional().describe('The bug file that was applied to the reference.'),
      env: z.array(z.string()).exactOptional().describe('The variables given with `--env`, as `NAME=value`.'),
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
          .describe('The lab that supplied the reference implementation, if it was a different lab.'),
      }),
    )
    .describe(
      'The implementations of the lower layers, by lab. An entry without a path is a reference ' +
        'implementation.',
    ),
  suites: z.array(z.string()).describe('Additional suite files.'),
  verdict: failureVerdictSchema,
  traceHash: z.string().describe('A 64-bit hash of all events in the run, in hex.'),
  simulatedMs: z.number(),
  events: z.int().describe('The number of events in the run.'),
  reached: z.array(z.string()).describe("Which of the test's target situations occurred in this run."),
  threw: thrownSchema
    .exactOptional()
    .describe('The handlers that threw before the failure. Their callers got an error.'),
  prints: z
    .strictObject({
      total: z.int(),
      last: z.array(z.strictObject({ atMs: z.number(), node: z.string(), text: z.string() })),
    })
    .exactOptional()
    .describe('How many lines the submission printed, and the last of them.'),
  circumstances: z
    .array(told)
    .exactOptional()
    .describe(
      'Facts that may explain the failure: a recent restart, or the random sizes or rounds that the test chose.',
    ),
  why: z
    .array(
      z.strictObject({
        sequence: z.int().describe("The event's sequence number."),
        atUs: z.number().describe('Virtual time in µs.'),
        kind: z.enum(TRACE_KINDS),
        node: z.string().exactOptional().describe('The node on which the event happened.'),
        from: z.string().exactOptional().describe('The sender of the message that triggered the event.'),
        text: z.string().describe("A description of what the node did. It doesn't include the node's name."),
      }),
    )
    .describe('The events that led to the failure, in order.'),
  focus: focusSchema.exactOptional(),
  states: z
    .array(change)
    .exactOptional()
    .describe(
      "Changes in the nodes' states. Each change starts with the sequence number and virtual time (in µs) " +
        'of its event. The remaining elements are the node, the name of the state, its new value (null if ' +
        'removed) and a description. Absent if there are none.',
    ),
  phrases: z
    .array(z.tuple([z.string(), phraseSchema]).readonly())
    .exactOptional()
    .describe('The descriptions of steps and states, each paired with a structured form for translation.'),
  lines: linesSchema
    .exactOptional()
    .describe("The submission's lines behind the events. Absent for a reference."),
  film: filmSchema.exactOptional().describe('Pictures of the system over time.'),
  trace: z
    .strictObject({
      nodes: z.array(z.string()).describe('All nodes that took part.'),
      total: z.int().describe('The number of recorded events.'),
      events: z.array(event).describe('The most relevant events, in order.'),
    })
    .nullable()
    .describe(
      'Null if the process crashed, or if the run has not been recorded yet. `lockstep replay` records it.',
    ),
});

type StateRow = NonNullable<Failure['states']>[number];

/** A failing run that can be saved, shown and replayed. */
export type Failure = z.infer<typeof failureSchema>;

/** The parts of a failure file that don't come from the run's result. */
export type FailureContext = Pick<
  Failure,
  | 'lockstepVersion'
  | 'lab'
  | 'contract'
  | 'nodeMajor'
  | 'test'
  | 'implementation'
  | 'source'
  | 'layers'
  | 'suites'
  | 'overrides'
  | 'dialect'
  | 'runIdentity'
>;

/** Makes the contents of a failure file. Returns `undefined` if the run passed. */
export function makeFailure(run: RunResult, context: FailureContext): Failure | undefined {
  if (run.verdict.status === 'pass') return undefined;
  const { trace } = run;
  const phrases = new Phrases(run.phrases);
  const circumstances = circumstancesOf(run);
  const layers = context.dialect === undefined ? Object.keys(context.layers) : [];
  const prints = context.source.kind === 'folder' ? printsIn(trace ?? [], layers) : [];
  const why = whyPath(trace ?? [], run.states ?? [], noteOf(run.verdict.explanation), phrases, run.hints);
  return {
    version: FAILURE_VERSION,
    revision: REVISION,
    lockstepVersion: context.lockstepVersion,
    lab: context.lab,
    contract: context.contract,
    nodeMajor: context.nodeMajor,
    runIdentity: context.runIdentity,
    test: context.test,
    seed: run.seed,
    overrides: context.overrides,
    plan: run.plan ?? null,
    implementation: context.implementation,
    ...(context.dialect === undefined ? {} : { dialect: context.dialect }),
    source: context.source,
    layers: context.layers,
    suites: context.suites,
    verdict: { ...run.verdict },
    traceHash: run.traceHash,
    simulatedMs: run.simulatedMs,
    events: run.counters.events,
    reached: [...run.reached].sort(),
    ...thrownIn(trace ?? []),
    ...(prints.length === 0 ? {} : { prints: lastPrints(prints) }),
    ...(circumstances.length === 0 ? {} : { circumstances }),
    why,
    ...(run.focus === undefined ? {} : { focus: run.focus }),
    ...recordingOf(run, why, phrases),
  };
}

/** Keeps the most relevant events and the events that led to the failure, along with the nodes' states at each one. */
function recordingOf(
  { trace, states = [], verdict, lines, film }: RunResult,
  why: readonly WhyStep[],
  phrases: Phrases,
): Pick<Failure, 'trace' | 'states' | 'phrases' | 'lines' | 'film'> {
  if (trace === undefined) return { trace: null };
  const chosen = new Set([...selectKeyEvents(trace), ...why].map(({ sequence }) => sequence));
  // A step may name a message that it sent in vain, and the page draws that message.
  for (const { node, atUs } of why) {
    const lost = trace.find((one) => one.kind === 'lost' && one.atUs === atUs && one.node === node);
    if (lost?.parent !== undefined) chosen.add(lost.sequence).add(lost.parent);
  }
  // Timelines draw the packet behind a device's report.
  const onPath = new Set(why.map(({ sequence }) => sequence));
  const parents = new Set(trace.filter(({ sequence }) => onPath.has(sequence)).map(({ parent }) => parent));
  for (const one of trace) if (parents.has(one.sequence) && packetOf(one)) chosen.add(one.sequence);
  const isChosen = ({ sequence }: TraceEvent): boolean => chosen.has(sequence);
  if (verdict.status === 'fail' && verdict.kind === 'liveness')
    for (const { sequence } of clearingEvents(trace, trace.filter(isChosen))) chosen.add(sequence);
  if (verdict.status === 'fail' && verdict.explanation?.event !== undefined)
    chosen.add(verdict.explanation.event);
  // A click on a row of the profile marks these messages.
  const marked = new Set(
    verdict.status === 'fail' ? profileIn(verdict.explanation)?.rows.flatMap((row) => row.events) : [],
  );
  for (const { sequence, kind: what, parent = 0 } of trace)
    if (marked.has(sequence) || (marked.has(parent) && (what === 'deliver' || what === 'lost')))
      chosen.add(sequence);
  const events = trace.filter(isChosen);
  // A thin recording has gaps.
  const total = (trace.at(-1)?.sequence ?? 0) - (trace[0]?.sequence ?? 1) + 1;
  // If no node detected the violation, the page opens at the step before it.
  const opening = why.at(verdict.status === 'fail' && verdict.node === undefined ? -2 : -1)?.sequence;
  const held = condensedStates(states, events, opening).map((change) => [...change] as StateRow);
  const timesUs = [...why, ...events.slice(-LAST_PICTURES)].map(({ atUs }) => atUs).sort((a, b) => a - b);
  const pictures = film && filmAt(film, [0, ...timesUs, Infinity]);
  return {
    trace: { nodes: nodesOf(trace), total, events },
    ...(held.length === 0 ? {} : { states: held }),
    ...(pictures === undefined ? {} : { film: pictures }),
    phrases: phrases.entries([...shownTexts([], held, why), ...textsOfFilm(pictures)]),
    ...(lines === undefined ? {} : { lines: linesOfEvents(lines, events) }),
  };
}

/** Returns the explanation's text as it appears in the trace. */
function noteOf(explanation: z.infer<typeof explanationSchema> | undefined): string | undefined {
  return explanation === undefined
    ? undefined
    : violationText(propertyOf(explanation).headline, explanation.message);
}

function thrownIn(trace: readonly TraceEvent[]): Pick<Failure, 'threw'> {
  const all = trace.filter(({ kind: what }) => what === 'threw');
  const [first] = all;
  if (first?.node === undefined) return {};
  const { node, atUs, text: message, phrase } = first;
  return { threw: { times: all.length, node, atMs: atUs / 1000, message, ...(phrase && { phrase }) } };
}

/** Returns the name of a failure's file: `raft-B-backup-3.json`. */
export function failureFileName(test: string, seed: string): string {
  return `${`${test}-${seed}`.replace(/[^A-Za-z0-9._-]+/g, '-')}.json`;
}
