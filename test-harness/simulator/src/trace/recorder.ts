import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { cut, cutPhrase } from './bounded.ts';
import { ContentTexts } from './content-texts.ts';
import type { TraceEvent } from './event.ts';
import type { CallStack } from './call-stack.ts';
import type { HelperTest } from './helper-files.ts';
import type { HistoryRecorder } from './history.ts';
import { LineRecorder } from './line-recorder.ts';
import { Phrases } from './phrases.ts';
import type { Thinning } from './thinning.ts';

/** How many events a recording keeps. It keeps the last ones, because a failure is at the end. */
const CAPACITY = 200_000;

/** How many older events may pile up before they're dropped. The child's heap has little room to spare. */
const SLACK = 10_000;

const MAX_WORDINGS = 256;

type Wording = Pick<TraceEvent, 'text' | 'phrase'>;

/** Collects a run's trace. */
export class Recorder {
  /** The phrases of the recorded states. Events carry their own. */
  readonly phrases = new Phrases();
  /** The texts of recent messages. */
  readonly contents = new ContentTexts();
  /** Present if the code reports its lines. */
  readonly lines: LineRecorder | undefined;
  /** Present if the recording is thin. */
  readonly thinning: Thinning | undefined;
  /** Present if the run was asked for a history. */
  readonly history: HistoryRecorder | undefined;
  /** True during a step that a thin trace leaves out. */
  isOmitting = false;
  readonly #wordings = new Map<Sentence, Wording>();
  #events: TraceEvent[] = [];
  #sequence = 0;

  constructor(calls?: CallStack, thinning?: Thinning, history?: HistoryRecorder, isHelper?: HelperTest) {
    this.lines = calls && new LineRecorder(calls, history, isHelper);
    this.history = history;
    this.thinning = thinning;
  }

  /** A node's step begins. */
  begin(node: NodeId, nowMs: number, isOmitted: boolean): void {
    this.isOmitting = isOmitted;
    this.history?.begin(node, nowMs);
    this.lines?.begin(node, nowMs, isOmitted);
  }

  end(): void {
    this.isOmitting = false;
    this.lines?.end();
    this.history?.end();
  }

  /** Numbers an event without keeping it, so that the other events have the same numbers as in a full recording. */
  omit(): number {
    this.lines?.omitted();
    return ++this.#sequence;
  }

  /**
   * Adds an event and returns its sequence number. Later events use that number as their `parent`. If the event has a
   * `phrase`, the caller must already have cut it.
   */
  add(
    event: Pick<TraceEvent, 'atUs' | 'kind' | 'phrase' | 'property' | 'contradicts'> & {
      readonly node?: NodeId | undefined;
      readonly parent: number;
      readonly message?: string | undefined;
      readonly text: string | Sentence;
    },
  ): number {
    const sequence = ++this.#sequence;
    const { atUs, kind, node, parent, message, text: sentence, property, contradicts } = event;
    const { text, phrase } =
      event.phrase === undefined
        ? this.#wordingOf(sentence)
        : { text: cut(String(sentence)), phrase: event.phrase };
    // Spreading the optional fields would be slow.
    const made: { -readonly [Key in keyof TraceEvent]?: TraceEvent[Key] } = { sequence, atUs, kind };
    if (node !== undefined) made.node = node;
    if (parent !== 0) made.parent = parent;
    if (message !== undefined) made.message = message;
    made.text = text;
    if (phrase !== undefined) made.phrase = phrase;
    if (property !== undefined) made.property = property;
    if (contradicts !== undefined) made.contradicts = contradicts;
    this.#events.push(made as TraceEvent);
    this.lines?.event(sequence, kind, node);
    if ((kind === 'boot' || kind === 'crash') && node !== undefined)
      this.history?.lifeChanged(kind, node, atUs);
    if (this.#events.length > CAPACITY + SLACK) {
      this.#events = this.#events.slice(-CAPACITY);
      this.lines?.dropBefore(this.#events[0]?.sequence ?? 0);
    }
    return sequence;
  }

  /** Describes a recent event again, now that more is known about it. */
  reword(sequence: number, sentence: Sentence): void {
    const index = this.#events.findLastIndex((event) => event.sequence <= sequence);
    const event = this.#events[index];
    if (event?.sequence !== sequence) return;
    Object.assign(event, this.#wordingOf(sentence));
  }

  /** The timers of code that polls repeat a few sentences. */
  #wordingOf(text: string | Sentence): Wording {
    if (typeof text === 'string') return { text: cut(text) };
    let wording = this.#wordings.get(text);
    if (wording !== undefined) return wording;
    if (this.#wordings.size >= MAX_WORDINGS) this.#wordings.clear();
    this.#wordings.set(text, (wording = { text: cut(String(text)), phrase: cutPhrase(text) }));
    return wording;
  }

  /** The sequence number of the last event, or 0. */
  get sequence(): number {
    return this.#sequence;
  }

  /** The last events, oldest first. */
  get events(): readonly TraceEvent[] {
    return this.#events.slice(-CAPACITY);
  }
}
