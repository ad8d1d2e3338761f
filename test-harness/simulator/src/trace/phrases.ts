import type { NodeId } from '@lockstep/api';
import { withPhrase, type Phrase, type Sentence } from '@lockstep/sentences';
import { textOf } from '../suite/words.ts';
import { cutPhrase, isPhrase } from './bounded.ts';
import type { TraceEvent } from './event.ts';
import { readMessage } from './message-event.ts';
import { describeLoss } from './rpc.ts';
import { visibleText } from './visible-text.ts';
import { say } from './words.ts';

/** An English text and the same text as data. */
export type PhraseOfText = readonly [text: string, phrase: Phrase];

/** The maximum number of texts. It exceeds what one recording can hold. */
const CAPACITY = 1_000_000;

/** Maps the texts of states, steps and rows to their phrases, so that they can be translated. */
export class Phrases {
  readonly #byText: Map<string, Phrase>;

  constructor(known: Iterable<PhraseOfText> = []) {
    this.#byText = new Map(known);
  }

  /**
   * Stores a sentence's phrase and returns its English text.
   *
   * @param text a shorter text to use instead of the sentence's own.
   */
  add(sentence: string | Sentence, text: string = String(sentence)): string {
    if (typeof sentence === 'string') return text;
    // Deleting first keeps the map in order of last use, so we evict the least recently used text.
    this.#byText.delete(text);
    this.#byText.set(text, cutPhrase(sentence));
    if (this.#byText.size > CAPACITY) {
      const [oldest = ''] = this.#byText.keys();
      this.#byText.delete(oldest);
    }
    return text;
  }

  /** Removes the phrase of a text. */
  remove(text: string): void {
    this.#byText.delete(text);
  }

  /** Stores the phrases of these events. For a message it stores why it was lost, and why its call failed. */
  addEvents(events: readonly TraceEvent[]): this {
    for (const event of events) {
      const { kind, message, text, phrase } = event;
      const isFailed = phrase?.values['reason'] !== undefined;
      const {
        loss,
        to = '',
        body = '',
        reason,
      } = ((kind === 'lost' || isFailed) && readMessage(event)) || {};
      if (reason !== undefined) this.add(withPhrase(body, reason));
      if (loss !== undefined) this.add(describeLoss(loss, to));
      else if (kind === 'violation') this.addViolation(event);
      else if (message === undefined && phrase !== undefined) this.#byText.set(text, phrase);
    }
    return this;
  }

  /** Stores the phrase of a violation event, including its property, and returns the event's text. */
  addViolation({ text, phrase, property }: TraceEvent): string {
    if (property === undefined) return text;
    const what = phrase ?? text.slice(violationText(property, '').length);
    return this.add(withPhrase(text, say('broken', { property: textOf(property), what })), text);
  }

  /** Returns the sentence behind a text, or the text itself if its phrase is unknown. */
  of(text: string): string | Sentence {
    return withPhrase(text, this.#byText.get(text));
  }

  /** Takes a sentence in which a device reports on a node, and splits it into the node and the rest. */
  seenOf(text: string): { readonly node?: NodeId; readonly what: string | Sentence } {
    const { id, values: { node, what } = {} } = this.#byText.get(text) ?? {};
    const form = (['of a node', 'said by a node'] as const).find((one) => id === `trace/${one}`);
    if (form === undefined || typeof node !== 'string') return { what: this.of(text) };
    const rest = text.slice(String(say(form, { node, what: '' })).length);
    return { node, what: isPhrase(what) ? withPhrase(rest, what) : rest };
  }

  /** Returns a text that is safe to print, and keeps its phrase. */
  visible(text: string): string {
    return this.add(this.of(text), visibleText(text));
  }

  /** Returns the entries for these texts; by default, all entries. */
  entries(texts: Iterable<string> = this.#byText.keys()): PhraseOfText[] {
    return [...new Set(texts)].flatMap((text) => {
      const phrase = this.#byText.get(text);
      return phrase === undefined ? [] : [[text, phrase] as const];
    });
  }
}

/** Returns the text of a violation event. */
export function violationText(property: string, message: string): string {
  return String(say('broken', { property, what: message }));
}

/** Joins sentences into a list. A single sentence is returned as is, so repeated calls add no nesting. */
export function listOf(
  id: 'one by one' | 'at once',
  parts: readonly (string | Sentence)[],
): string | Sentence {
  const [only] = parts;
  return only !== undefined && parts.length === 1 ? only : say(id, { parts });
}
