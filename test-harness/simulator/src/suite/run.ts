import type { Host, Logger, NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Behaviors } from './behaviors.ts';
import type { Counters } from './counters.ts';
import type { Lab } from './types.ts';
import type { Verdict, Violation } from './verdict.ts';
import type { Choice } from '../world/chooser.ts';
import type { Film, Story } from '../picture/parts.ts';
import type { CallStack } from '../trace/call-stack.ts';
import type { SourceLines } from '../trace/source-lines.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { TraceHints } from '../trace/hints.ts';
import type { History, HistoryQuery } from '../trace/history.ts';
import type { PhraseOfText } from '../trace/phrases.ts';
import type { StateChange } from '../trace/states.ts';

/** An implementation's code. It is instantiated once per boot of each node, so module-level variables are private. */
export interface Implementation {
  /** The name shown in reports. */
  readonly name: string;
  /**
   * Evaluates the code and returns its exports. Only frozen values are shared with other boots. The console, timers,
   * Date and randomness belong to `host`'s node. Throws whatever the module's top level throws.
   */
  instantiate(host: Host): Readonly<Record<string, unknown>>;
  /** Maps an error's stack to the implementation's sources. Returns only its own frames, or an empty string. */
  readonly describeStack: (error: unknown) => string;
  /** Explains an error whose own message is misleading. */
  readonly explain?: (error: unknown) => Sentence | undefined;
  /** Present if the code reports its lines. A recording then links its events to them. */
  readonly calls?: CallStack;
}

/** The inputs of a run. A run is a pure function of them. */
export interface RunOptions {
  readonly lab: Lab;
  /** A test id of the lab. */
  readonly test: string;
  readonly seed: string;
  /** The implementation under test. `layers` has those of the layers below, by lab id. */
  readonly implementation: Implementation;
  readonly layers?: Readonly<Record<string, Implementation>>;
  /** Choices to use instead of those that the seed would produce, keyed by site. */
  readonly overrides?: Readonly<Record<string, number>>;
  /** Replaces the plan that the test would draw. */
  readonly plan?: unknown;
  /** Adds to the test's settings. */
  readonly settings?: Readonly<Record<string, unknown>>;
  /** Fails the run after this many events. The test's own limit still applies. */
  readonly maxEvents?: number;
  /** Fails the run in the same way as soon as `isFlood` holds. */
  readonly stopsFlood?: boolean;
  /** Records a full trace. The hash is always computed. */
  readonly record?: boolean;
  /** Until this many events have run, the trace leaves out most of the repeated ones. */
  readonly thinUntil?: number;
  /** With `thinUntil`, explainers get only a sample of a flood's calls. */
  readonly samplesFloods?: boolean;
  /** A range of virtual time that `thinUntil` doesn't apply to. */
  readonly fullRange?: { readonly fromMs: number; readonly toMs: number };
  /** With `record`, collects these changes without thinning them. */
  readonly historyQuery?: HistoryQuery;
  /** Called during a long run with the act that it repeats most. It must not affect the run. */
  readonly onRepeat?: (what: Sentence, about: Repeat) => void;
  /** Fails a run that would pass with this violation. Its explanation then shows what correct code is accused of. */
  readonly plantedViolation?: Violation;
  /** Calls `inspect()` on implementations that have it. */
  readonly inspect?: boolean;
  /** True in the playground. The film then has every picture and its buttons, and the result has a `story`. */
  readonly isPlayed?: boolean;
  /** Collects the data that exploration needs. See `RunResult.exploration`. */
  readonly explore?: boolean;
  /** Counts how often each of these happens. */
  readonly behaviors?: Behaviors | undefined;
  /** Records every choice, for exploration and shrinking. This costs memory. */
  readonly recordChoices?: boolean;
  /** Lists the run's actions, to compare it with a run of other code. */
  readonly listsActions?: boolean;
  /**
   * Wraps each synchronous slice of the simulation, which is at most a thousand events. It may call `slice` several
   * times, as long as that returns true. The runner uses it for its watchdog.
   */
  readonly guard?: (slice: () => boolean, position: () => RunPosition) => void;
  /** Called after each event. If it returns false, the slice ends early. It must not affect the run. */
  readonly afterEvent?: () => boolean;
  /** Called before each event of a node, so that a debugger can stop there. It must not affect the run. */
  readonly onNodeEvent?: (node: NodeId, atMs: number) => void;
  /** Called after each event of a node, before the lab samples it. It must not affect the run. */
  readonly onInspect?: () => void;
  /** Learns what the copy of each message finds, so that its checks needn't walk the message again. */
  readonly contentListener?: ContentListener;
  /** Finds the lines of a user's test in an error's stack, so that a report can show them. */
  readonly testFrames?: (error: unknown) => TestFrames;
  /** Called before a student's own test starts, with the place for what that test prints. */
  readonly onOwnTest?: (output: TestOutput) => void;
}

/** What a `console` needs. The lines go into a recording's trace, and never affect the run or its hash. */
export interface TestOutput {
  readonly log: Logger;
  readonly clock: Pick<Host['clock'], 'now'>;
}

/** Something that code does again and again. */
export interface Repeat {
  /** Its line, or else its method. */
  readonly subject: string;
  /** True if the code should change, even if the run was quick. */
  readonly isAdvice: boolean;
}

/** The frames of a user's test files in a stack. */
export interface TestFrames {
  /** One line for each frame, such as `at retry.lockstep.ts:7:3`. It's empty if there are none. */
  readonly stack: string;
  /** True if the innermost frame is one of them. */
  readonly isThrower: boolean;
}

/** The progress of a run. */
export interface RunPosition {
  /** The node whose event is running. It is absent during events of the script and the world. */
  readonly node?: NodeId;
  /** Virtual time in ms. */
  readonly atMs: number;
  /** With `record`, the trace so far. */
  readonly trace?: readonly TraceEvent[];
  /** The trace's texts as data. Without `record`, this has only the last note of `noteScales`. */
  readonly phrases?: readonly PhraseOfText[];
  /** With `historyQuery`, the changes so far. */
  readonly fieldHistory?: History;
}

/** The result of one run. It is the same on every machine. */
export interface RunResult {
  readonly test: string;
  readonly seed: string;
  readonly verdict: Verdict;
  /** Situations that were reached. */
  readonly reached: readonly string[];
  /** 64-bit hash over all events, in hex. */
  readonly traceHash: string;
  /** Virtual time when the run ended, in ms. */
  readonly simulatedMs: number;
  readonly counters: Counters;
  /** The number of faults of each kind, such as lost messages and crashes. */
  readonly faults: Readonly<Record<string, number>>;
  /** How many quiet periods the script has left undisturbed. Absent if there were none. */
  readonly quietPeriods?: number;
  /** Measured values with their bounds; see `ScriptWorld.bound`. */
  readonly bounds: readonly BoundResult[];
  /** The plan that the test drew. */
  readonly plan: unknown;
  /** With `record`. */
  readonly trace?: readonly TraceEvent[];
  /** With `record`, the state of each node over time. */
  readonly states?: readonly StateChange[];
  /** With `record`, the texts of the trace and the states as data. */
  readonly phrases?: readonly PhraseOfText[];
  /** With `record`: what the lab declares about its system. */
  readonly hints?: TraceHints;
  /** With `record`, if the code reports its lines. */
  readonly lines?: SourceLines;
  /** With `record`, if the run failed. */
  readonly focus?: Focus;
  /** With `historyQuery`. If that names a field, the result has no other recording but `phrases`. */
  readonly fieldHistory?: History;
  /** With `record` and `inspect`: the lab's pictures. */
  readonly film?: Film;
  /** With `isPlayed`. */
  readonly story?: Story;
  /** With `explore`. */
  readonly exploration?: Exploration;
  /** With `behaviors`: how often each one happened. */
  readonly behaviors?: Readonly<Record<string, number>>;
  /** With `recordChoices`: each choice made, in order. */
  readonly choices?: readonly Choice[];
  /** With `listsActions`. A very long run has only its first actions. */
  readonly actions?: readonly RunAction[];
}

/** One node's part of a run, around the step that went wrong. It includes both ends. */
export interface Focus {
  readonly node: NodeId;
  readonly fromMs: number;
  readonly toMs: number;
}

/**
 * The start of an event, or something that the code does in it. `place` identifies a node, link, device or timer.
 * `value` is a timer's due time, a draw's domain, or else a hash of the content.
 */
export type RunAction = readonly [
  kind: 'event' | 'receive' | 'call' | 'reply' | 'disk' | 'output' | 'timer' | 'draw',
  atUs: number,
  place: string | number,
  value: number,
];

/** The data that exploration uses to tell runs apart. */
export interface Exploration {
  /** The number of messages and writes made by each node. The node can crash after any of them. */
  readonly effects: Readonly<Record<NodeId, number>>;
  /**
   * A hash of what each node did and in what order, without times. It is equal for runs with the same happens-before
   * relation (Mazurkiewicz traces).
   */
  readonly orderHash: string;
  /** The features of the run: see `Novelty`. */
  readonly features: readonly number[];
  /** The choices that made up the plan. */
  readonly drawn: readonly Choice[];
}

/** A measured value and its bound. */
export interface BoundResult {
  readonly name: string;
  readonly value: number;
  readonly atLeast?: number;
  readonly atMost?: number;
}

/** The method that a request or a reply belongs to. */
export interface MethodInScope {
  readonly scope: string;
  readonly method: string;
}

/** Listens for remarkable messages. It gets the sender's original values. */
export interface ContentListener {
  requestHasBytes(call: MethodInScope, argument: unknown): void;
  replyHasBytes(sender: NodeId, call: MethodInScope, result: unknown): void;
  /** The caller gets an error instead of this result. */
  resultRefused(sender: NodeId, call: MethodInScope, error: unknown): void;
  /** A request has reached a node that has no service in its scope. */
  nothingServes(receiver: NodeId, call: MethodInScope): void;
}
