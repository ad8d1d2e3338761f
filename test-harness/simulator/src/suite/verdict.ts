import type { NodeId } from '@lockstep/api';
import type { Phrase } from '@lockstep/sentences';
import { cut, cutPhrase, MAX_NAME } from '../trace/bounded.ts';
import { labelOfBound } from './bound-labels.ts';

/**
 * How a run can fail.
 *
 * - `safety`: something happened that must never happen.
 * - `liveness`: something that must happen did not happen within its bound of virtual time.
 * - `budget`: a deterministic bound on messages, bytes, events, timers or log lines was exceeded.
 * - `crash`: the submission's code threw (or left a rejection unhandled), or could not be started.
 * - `hang`: the submission's code did not give control back.
 */
export type FailureKind = 'safety' | 'liveness' | 'budget' | 'crash' | 'hang';

/** The place and time of an event. */
export interface Occurrence {
  readonly node?: NodeId | undefined;
  /** Virtual time in ms. */
  readonly atMs: number;
  /**
   * The peer whose acknowledgement this node needed, and the time at which the node should have started waiting for
   * it.
   */
  readonly needed?: { readonly from: NodeId; readonly sinceMs: number };
}

/** What a bound counts. `writes` are batches submitted to a disk; `disk` is the bytes stored on one. */
export type Unit = 'calls' | 'messages' | 'bytes' | 'writes' | 'disk';

/**
 * What a judge or a script tells the explainers about its violation. The simulator knows the four kinds below. A lab
 * can extend this interface for its own explainers, which read it with `leadOf`.
 */
export interface Lead {
  readonly kind: string;
  readonly [detail: string]: unknown;
}

/** A wait has timed out. If a violation has no lead, `until` gives it this one. */
export interface Stall extends Lead {
  readonly kind: 'stall';
  readonly sinceMs: number;
  /** The nodes that the test was waiting for, if it knows them. */
  readonly waiting?: readonly NodeId[] | undefined;
  /** The delays of timers that the nodes have a good reason to set, in ms. These timers aren't reported. */
  readonly expectedTimerMs?: number | readonly number[];
}

/** Requests were answered, but too slowly. */
export interface SlowProgress extends Lead {
  readonly kind: 'slow';
  /** The average or the longest time that the test measured. */
  readonly measured: number;
  /** The limit, if it's in ms. */
  readonly limit?: number | undefined;
  /** When the measured requests ended, if others followed. */
  readonly endMs?: number | undefined;
}

/** Calls, bytes, writes or disk space have exceeded a limit. */
export interface Amount extends Lead {
  readonly kind: 'amount';
  readonly unit: Unit;
  /** The result of the test's latest measurement. Without it, the whole run counts. */
  readonly measured?: number;
  readonly limit?: number;
  readonly replicated?: Replicated | undefined;
}

/** A value should exist, but is missing. */
export interface LostValue extends Lead {
  readonly kind: 'lost';
  /** A text that occurs in every copy of the value, and nowhere else. */
  readonly text: string;
  /** The value's name in sentences. Default: the text. */
  readonly name?: string;
}

/** Some stored values, and the number of disks on which each of them belongs. */
export interface Replicated {
  readonly values: readonly { readonly key: string; readonly text: string }[];
  readonly copies: number;
}

/** What a lab declares about one of its properties. The property's name says what should hold. */
export interface Property {
  /** The fault, in a few lower-case words: `deadlock` for `no deadlock`. It names the failure everywhere. */
  readonly headline: string;
  /** What the property demands. Leave it out if the violations' sentences say so. */
  readonly expected?: string | undefined;
  /**
   * True if a call violates the property by itself, so that the report shows the call's line. Most calls merely
   * notice a violation, as when a read returns a value that an earlier write has damaged.
   */
  readonly blame?: boolean | undefined;
  /**
   * True if the violation only exceeds a stated limit, and nobody got a wrong result. It fails its test, but the code
   * doesn't count as unsafe. A limit on a cost is simpler to state with `ScriptWorld.bound`.
   */
  readonly isLimit?: boolean | undefined;
}

/** A lab's properties, by name. An entry under a sentence's id applies to that sentence instead. */
export type Properties = Readonly<Record<string, Property>>;

/** A broken property, as reported by a judge or a script. `violations` creates them from a table of sentences. */
export interface Violation {
  readonly kind: FailureKind;
  /** The standard name of the property, such as `election safety`. */
  readonly property: string;
  /** One or two sentences that say what happened, on which node, and which rule it broke. */
  readonly message: string;
  /** The message as data, for translation. */
  readonly phrase?: Phrase;
  readonly node?: NodeId;
  /** Earlier events that contradict the current one. The failure's explanation also traces back from these events. */
  readonly events?: readonly Occurrence[];
  readonly lead?: Lead | undefined;
  /** The lab's declaration of the property. */
  readonly declared?: Property;
}

/** The parts of a violation that determine its label. */
export interface ViolationLabelParts {
  readonly property: string;
  readonly phrase?: (Pick<Phrase, 'id'> & Partial<Phrase>) | undefined;
}

/**
 * Returns a violation's property, or a simpler label for a bound or a missing write. To name a failure, use
 * `headline`.
 */
export function labelOf({ property, phrase }: ViolationLabelParts): string {
  if (phrase === undefined) return property;
  return phrase.id.endsWith('/exactly once/lacking')
    ? 'lost write or stale read'
    : (labelOfBound(phrase) ?? property);
}

/** Adds a property's declaration to a phrase's values, so that a stored failure can be shown without its lab. */
export function withDeclaration(
  { id, values }: Phrase,
  { headline, expected, blame, isLimit }: Partial<Property>,
): Phrase {
  const stored = {
    ...(headline !== undefined && { headline }),
    ...(expected !== undefined && { expectation: expected }),
    ...(blame !== undefined && { blame: Number(blame) }),
    ...(isLimit === true && { isLimit: 1 }),
  };
  return { id, values: { ...values, ...stored } };
}

/**
 * Shortens a violation to fit in a result row. Its strings can be long, because they may quote the code under test.
 */
export function boundedViolation<V extends Violation & { readonly stack?: string }>(
  seen: V,
): Omit<V, 'events' | 'lead' | 'declared'> {
  const { events: _, lead: __, declared, ...violation } = seen;
  const { property, message, node, stack } = violation;
  const given = violation.phrase ?? (declared && { id: 'world/text', values: { text: message } });
  const phrase = given && declared ? withDeclaration(given, declared) : given;
  return {
    ...violation,
    property: cut(property),
    message: cut(message),
    ...(phrase === undefined ? {} : { phrase: cutPhrase(phrase) }),
    ...(node === undefined ? {} : { node: cut(node, MAX_NAME) }),
    ...(stack === undefined ? {} : { stack: cut(stack) }),
  };
}

/** A sentence as files and pages store it: in English and as data. */
export type StoredSentence = Pick<Violation, 'message' | 'phrase'>;

/**
 * The first thing that went wrong in a failed run. If nothing is known to have gone wrong before the violation, this
 * has the violation's property and time, and its message is the first paragraph of background.
 */
export interface Explanation extends Violation {
  readonly atMs: number;
  /** The sequence number of the deciding event in the trace. */
  readonly event?: number;
  /** Further paragraphs. */
  readonly details?: StoredSentence[];
}

/** If a run has failed because its work isn't begun, returns the id of the first test that needs that work. */
export function unstartedWorkIn({
  explanation,
}: {
  readonly explanation?: StoredSentence | undefined;
}): string | undefined {
  const test = explanation?.phrase?.values['firstTest'];
  return typeof test === 'string' ? test : undefined;
}

/** The outcome of one run, which is one test with one seed. */
export type Verdict =
  | { readonly status: 'pass' }
  | (Violation & {
      readonly status: 'fail';
      /** Virtual time of the failure, in ms. */
      readonly atMs: number;
      /** The source-mapped stack of the submission's own frames if its code threw, or else of a user's test. */
      readonly stack?: string;
      /** The code itself reports that this part isn't written yet. */
      readonly notImplemented?: true;
      /** Why the failure may come from the simulation. The grader holds the grade. */
      readonly doubt?: StoredSentence;
      readonly explanation?: Explanation;
    });

/**
 * Thrown by a script, or by a function that the code under test calls, to end the run with a violation. The code
 * under test may catch this error, so we make sure that it can't forge one or reach the constructor.
 */
export class ViolationError extends Error {
  override readonly name = 'ViolationError';
  readonly #violation: Violation;

  constructor(violation: Violation) {
    super(violation.message);
    this.#violation = violation;
  }

  /**
   * Returns the violation in a thrown value, or `undefined` for anything else. It never runs any of the value's code.
   */
  static violationOf(error: unknown): Violation | undefined {
    return typeof error === 'object' && error !== null && #violation in error ? error.#violation : undefined;
  }
}
Reflect.deleteProperty(ViolationError.prototype, 'constructor');
Object.freeze(ViolationError.prototype);
Object.freeze(ViolationError);

/**
 * Thrown in a script when the node that it was waiting for crashes. The node may or may not have done what it was
 * asked.
 */
export class Interrupted extends Error {
  override readonly name = 'Interrupted';
}
Object.freeze(Interrupted.prototype);
Object.freeze(Interrupted);
