import type { NodeId } from '@lockstep/api';
import { inVocabulary, Sentence, type Vocabulary } from '@lockstep/sentences';
import { cut } from '../trace/bounded.ts';
import { Phrases } from '../trace/phrases.ts';
import type { Fact, RepliedFact, SentFact } from '../trace/record.ts';
import { summarizeMessage } from './message-summary.ts';
import type { Painter, Picture, Scene } from './painter.ts';
import type { Film, Frame, Machine, PlaygroundNotice, Piece, Story, Tone } from './parts.ts';

/** A run with more pictures keeps its last ones, those of its important moments, and an even sample of the rest. */
const MAX_FRAMES = 300;

/** The maximum length of a text in a picture. */
export const MAX_CAPTION = 200;

/** A run that has ended. */
export interface FilmedRun extends Pick<Scene, 'nodes' | 'servers' | 'settings' | 'violation' | 'isPlayed'> {
  readonly facts: readonly Fact[];
  readonly endMs: number;
  readonly vocabulary: Vocabulary | undefined;
  /** Returns the times that need an exact picture, in µs. It's called only for a long run. */
  importantUs(): readonly number[];
  /** The id of the message that each event sends. Without it, messages get no labels. */
  readonly messageIds?: ReadonlyMap<number, string | undefined> | undefined;
}

/** Makes the film of a run, and adds its texts to `phrases`. */
export function filmOf(run: FilmedRun, picture: Picture<never>, phrases: Phrases): Film & Story {
  const moments = run.isPlayed ? [] : [...new Studio(run, picture, new Phrases()).changes()];
  const kept = moments.length > MAX_FRAMES ? sampleOf(moments, run.importantUs()) : undefined;
  const studio = new Studio(run, picture, phrases);
  const frames: Frame[] = [];
  for (const atUs of studio.changes()) {
    const frame = kept?.has(atUs) === false ? undefined : studio.frame(atUs);
    if (frame !== undefined && frame.parts.length + frame.gone.length > 0) frames.push(frame);
  }
  const { width, height } = studio.painter;
  const { news, goals, labels } = studio;
  return {
    width,
    height,
    frames,
    isSampled: kept !== undefined,
    ...(run.messageIds && { labels }),
    news,
    goals,
  };
}

function sampleOf(moments: readonly number[], importantUs: readonly number[]): Set<number | undefined> {
  const every = Math.ceil(moments.length / (MAX_FRAMES / 2));
  return new Set([
    ...moments.filter((_, i) => i % every === 0 || i >= moments.length - MAX_FRAMES / 2),
    ...importantUs.map((atUs) => moments.findLast((moment) => moment <= atUs)),
  ]);
}

/** Returns a film that has only the pictures at these times, in ascending order. */
export function filmAt(film: Film, timesUs: readonly number[]): Film {
  const frames: Frame[] = [];
  let next = 0;
  for (const untilUs of timesUs) {
    const changed = new Map<string, Piece<string> | undefined>();
    let atUs = 0;
    for (
      let frame = film.frames[next];
      frame !== undefined && frame.atUs <= untilUs;
      frame = film.frames[++next]
    ) {
      for (const id of frame.gone) changed.set(id, undefined);
      for (const part of frame.parts) changed.set(part.id, part);
      atUs = frame.atUs;
    }
    const gone = [...changed.keys()].filter((id) => changed.get(id) === undefined);
    if (changed.size > 0)
      frames.push({ atUs, parts: [...changed.values()].flatMap((part) => part ?? []), gone });
  }
  return { ...film, frames, isSampled: film.isSampled || frames.length < film.frames.length };
}

/** Returns all texts in a film. */
export function textsOfFilm(film: Film | undefined): string[] {
  const textsOf = (value: unknown): string[] =>
    typeof value === 'string'
      ? [value]
      : typeof value === 'object'
        ? Object.values(value ?? {}).flatMap(textsOf)
        : [];
  return [...new Set(textsOf([film?.frames, film?.labels]))];
}

/** Feeds a painter, and adds what is the same in all labs: crashes, pauses and cuts. */
class Studio {
  readonly painter: Painter;
  readonly news: PlaygroundNotice[] = [];
  readonly goals: Record<string, number> = {};
  readonly labels: Record<string, string> = {};
  readonly #run: FilmedRun;
  readonly #phrases: Phrases;
  readonly #outages = new Map<NodeId, 'down' | 'paused'>();
  readonly #unreachable = new Map<NodeId, readonly NodeId[]>();
  readonly #scene: Scene & { hasFailed: boolean };
  /** The parts of the last frame, as JSON. */
  #shown = new Map<string, string>();
  #nowMs = 0;

  constructor(run: FilmedRun, picture: Picture<never>, phrases: Phrases) {
    this.#run = run;
    this.#phrases = phrases;
    this.#scene = {
      ...run,
      hasFailed: false,
      isDown: (node) => this.#outages.get(node) === 'down',
      tell: (sentence: Sentence, tone: Tone = 'plain') => {
        if (run.isPlayed)
          this.news.push({ atMs: Math.ceil(this.#nowMs), text: this.#textOf(sentence), tone });
      },
      reach: (goal) => void (this.goals[goal] ??= Math.ceil(this.#nowMs)),
    };
    this.painter = picture(this.#scene);
  }

  /** Yields each time at which the picture may have changed, in µs, after the last fact of that time. */
  *changes(): Iterable<number> {
    const { facts, endMs, violation } = this.#run;
    let hasChanged = true;
    for (const fact of facts) {
      if (fact.atMs > endMs) break;
      if (fact.atMs > this.#nowMs) {
        if (hasChanged) yield Math.round(this.#nowMs * 1000);
        hasChanged = false;
        this.#nowMs = fact.atMs;
      }
      if (this.#note(fact)) hasChanged = true;
      if (this.painter.see(fact)) hasChanged = true;
      if (fact.kind === 'sent' || fact.kind === 'replied') this.#label(fact);
    }
    if (this.#nowMs < endMs) yield Math.round(this.#nowMs * 1000);
    this.#scene.hasFailed = violation !== undefined;
    yield Math.round(endMs * 1000);
  }

  frame(atUs: number): Frame {
    const before = this.#shown;
    const replace = (_: string, value: unknown): unknown =>
      typeof value === 'string' || value instanceof Sentence ? this.#textOf(value) : value;
    let rows = 0;
    const pieces = this.painter
      .draw()
      .map((one) => (one.kind === 'row' ? { ...one, place: rows++ } : this.#completed(one)));
    // Wording the sentences is slow, so we compare them as data.
    this.#shown = new Map(pieces.map((piece) => [piece.id, JSON.stringify(piece)]));
    const changed = pieces.filter(({ id }) => before.get(id) !== this.#shown.get(id));
    return {
      atUs,
      parts: JSON.parse(JSON.stringify(changed, replace)) as Piece<string>[],
      gone: [...before.keys()].filter((id) => !this.#shown.has(id)),
    };
  }

  #label(message: SentFact | RepliedFact): void {
    const id = this.#run.messageIds?.get(message.event);
    if (id === undefined) return;
    const text = this.painter.label?.(message) ?? summarizeMessage(message);
    if (text !== '') this.labels[id] = this.#textOf(text);
  }

  #note(fact: Fact): boolean {
    if (fact.kind === 'cut') this.#unreachable.set(fact.node, fact.unreachable);
    else if (fact.kind === 'crash') this.#outages.set(fact.node, 'down');
    else if (fact.kind === 'pause' && !this.#scene.isDown(fact.node)) this.#outages.set(fact.node, 'paused');
    else if (fact.kind === 'boot' || (fact.kind === 'resume' && !this.#scene.isDown(fact.node)))
      this.#outages.delete(fact.node);
    else return false;
    return true;
  }

  #completed(part: Piece): Piece {
    if (part.kind === 'machine') return { ...part, outage: this.#outageOf(part.id) };
    if (part.kind !== 'wire') return part;
    const [a, b] = part.ends;
    const isCut =
      this.#unreachable.get(a)?.includes(b) === true || this.#unreachable.get(b)?.includes(a) === true;
    return isCut ? { ...part, isCut } : part;
  }

  #outageOf(node: NodeId): Machine['outage'] {
    const isCutOff = 2 * (this.#unreachable.get(node)?.length ?? 0) > this.#run.nodes.length - 1;
    return this.#outages.get(node) ?? (isCutOff ? 'cut off' : undefined);
  }

  #textOf(text: string | Sentence): string {
    if (typeof text === 'string') return cut(text, MAX_CAPTION);
    const { vocabulary } = this.#run;
    const sentence = vocabulary === undefined ? text : inVocabulary(text, vocabulary);
    return this.#phrases.add(sentence, cut(String(sentence), MAX_CAPTION));
  }
}
