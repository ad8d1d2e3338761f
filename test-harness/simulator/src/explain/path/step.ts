import { worded, type Sentence } from '@lockstep/sentences';
import { cut, cutPhrase, withEnd } from '../../trace/bounded.ts';
import { isDeviceCall, type TraceEvent, type WhyStep } from '../../trace/event.ts';
import { joinedFaults } from '../../trace/joined-faults.ts';
import { readMessage, sayBriefly, sayShape } from '../../trace/message-event.ts';
import { listOf } from '../../trace/phrases.ts';
import { sayLoss, sayRpc, type Rpc } from '../../trace/rpc.ts';
import { say } from '../../trace/words.ts';
import { idOf, isJudgedCall, newsOf, type Evidence, type Story } from './story.ts';
import { insideOf, messageOf, textsOf, type Work } from '../../trace/works.ts';

/** The maximum length of each part of a step, and the maximum number of parts. */
const MAX_TEXT = 110;
const MAX_TEXTS = 3;

/** Only the steps that a violation or a finding names have this weight. Their messages' fields are the point. */
const KEY_WEIGHT = 9;

/** Describes each work item on a path in one line. */
export class Renderer {
  readonly #story: Story;

  constructor(story: Story) {
    this.#story = story;
  }

  /** The second argument is what the rules found out about the work item. */
  stepOf(work: Work, { said: clues, weight }: Evidence = { said: [], weight: 0 }): WhyStep {
    const { phrases, works } = this.#story;
    const { opener } = work;
    const lost = opener.kind === 'lost' ? readMessage(opener) : undefined;
    if (lost !== undefined) {
      const { from, to: node, loss = 'lost' } = lost;
      const said = { message: sayBriefly(lost, MAX_TEXT), why: sayLoss(loss, node) };
      return { ...stepAt(opener, phrases.add(say('lost because', said))), node, from };
    }
    if (opener.kind === 'fault') {
      const all = works.ofNode(opener.node).filter((one) => one.opener.kind === 'fault');
      const texts = all.flatMap((one) => (one.opener.atUs === opener.atUs ? one.opener.text : []));
      return stepAt(opener, phrases.add(joinedFaults(texts.map((text) => phrases.of(text)))));
    }
    const texts = this.#textsOf(work, clues);
    const message = messageOf(work);
    if (message !== undefined) {
      const parts = texts.map((text) => phrases.of(text));
      const text = phrases.add(describeDelivery(message, parts, weight >= KEY_WEIGHT));
      return { ...stepAt(opener, text), from: message.from };
    }
    if (opener.kind === 'boot' && texts.length === 0) return stepAt(opener, this.#describeBoot(work));
    const parts = texts.length === 0 ? [this.#shorten(opener.text, MAX_TEXT)] : texts;
    // A device's report about a node starts with that node's name.
    const { node } = phrases.seenOf(opener.text);
    if (opener.node === undefined && node !== undefined && works.nodes.includes(node)) {
      const seen = parts.map((text) => phrases.seenOf(text).what);
      return { ...stepAt(opener, phrases.add(listOf('one by one', seen))), node };
    }
    const what = listOf(
      'one by one',
      parts.map((text) => phrases.of(text)),
    );
    // Name the timer, because the bug may be that it was never reset.
    const isTimer = opener.kind === 'timer' && texts.length > 0;
    return stepAt(
      this.#shownCall(work, clues) ?? opener,
      phrases.add(isTimer ? say('by a timer', { what, timer: phrases.of(opener.text) }) : what),
    );
  }

  /** A step that shows a call to a device leads to the line of that call. */
  #shownCall({ events }: Work, clues: readonly (string | Sentence)[]): TraceEvent | undefined {
    const { violation, tokens } = this.#story;
    return (
      events.find((event) => isJudgedCall(event, violation)) ??
      events.find((event) => isDeviceCall(event) && (tokens.areIn(event.text) || clues.includes(event.text)))
    );
  }

  /**
   * Picks the texts for a work item. Texts that contain the violation's values come first, followed by the clues that
   * the rules found.
   */
  #textsOf(work: Work, said: readonly (string | Sentence)[]): string[] {
    const { phrases, tokens, explanation } = this.#story;
    // The report opens with the explanation, so no step repeats it.
    const news = newsOf(this.#story, work)
      .filter((text) => text !== explanation)
      .map((text) => this.#readable(work, text));
    const all = [...textsOf(work, 'observe'), ...insideOf(work)];
    const extra = said
      .filter((one) => !isSaid(one, all))
      .map((one) => this.#readable(work, phrases.add(one)));
    const named = [
      ...[...extra, ...news].filter((text) => tokens.areIn(text)),
      ...news.filter((text) => said.some((one) => isSaid(one, [text]))),
    ];
    // A client may start many operations at once. Show only those that the violation is about.
    const isCall = (text: string): boolean => idOf(phrases.of(text)) === 'trace/calls';
    const others = named.some(isCall) ? news.filter((text) => !isCall(text)) : news;
    const ranked = [...new Set([...named, ...extra, ...others])];
    // A long series, such as a batch of applied entries, is best described by its two ends.
    const isSeries = named.length + extra.length === 0 && ranked.length > MAX_TEXTS + 1;
    const more = (): string => phrases.add(say('more effects', { count: ranked.length - 2 }));
    const texts = isSeries
      ? [...ranked.slice(0, 1), more(), ...ranked.slice(-1)]
      : // A client starts its next operation only after the previous one has returned.
        ranked.slice(0, MAX_TEXTS).sort((a, b) => Number(isCall(a)) - Number(isCall(b)));
    return texts.map((text) => this.#shorten(text, (texts.length === 1 ? 2 : 1) * MAX_TEXT));
  }

  /**
   * If `text` is the raw form of a lost message from this work item, returns a readable form. Otherwise returns
   * `text`.
   */
  #readable({ events }: Work, text: string): string {
    const event = events.find((one) => one.kind === 'lost' && one.text === text);
    const lost = event === undefined ? undefined : readMessage(event);
    if (lost === undefined) return text;
    const { phrases, tokens } = this.#story;
    const message = sayRpc({ ...lost, body: tokens.shorten(lost.body, MAX_TEXT / 2) });
    return phrases.add(say('sent in vain', { message, to: lost.to }));
  }

  /** Describes a boot, with the time of the crash before it and the snapshot that the node had. */
  #describeBoot({ node, opener: { sequence, atUs, text } }: Work): string {
    const { works, phrases } = this.#story;
    const crash = works.lastOf(node, 'crash', sequence)?.opener;
    const isLate = crash !== undefined && crash.atUs < atUs;
    const later = works.ofNode(node).filter(({ opener }) => opener.sequence > sequence);
    const end = later.findIndex(({ opener }) => opener.kind === 'crash');
    const changes = later.slice(0, end < 0 ? later.length : end).flatMap((work) => work.changes);
    const snapshot = changes.find(([, , , name, value]) => name.endsWith('/snapshot') && value !== null);
    const boot = phrases.of(text);
    const since = isLate ? say('down since', { boot, at: (crash.atUs / 1000).toFixed(1) }) : boot;
    const reach = snapshot?.[4] ?? undefined;
    return phrases.add(
      reach === undefined ? since : say('with a snapshot', { boot: since, reach: phrases.of(reach) }),
    );
  }

  #shorten(text: string, characters: number): string {
    const { phrases, tokens } = this.#story;
    const short = (one: string): string => tokens.shorten(one, characters);
    const said = phrases.of(text);
    if (typeof said === 'string' || text.length <= characters) return short(text);
    const shown = said.values['index'] === undefined ? short(text) : withEnd(short(text), text);
    return phrases.add(worded(shown, cutPhrase(said, short)));
  }
}

/** Reports whether another text already covers the same operation. */
function isSaid(said: string | Sentence, others: readonly string[]): boolean {
  if (typeof said === 'string' || said.values['operation'] === undefined) return false;
  const operation = String(said.values['operation'] as string | Sentence);
  return others.some((other) => other.includes(operation));
}

/** Makes a step from an event and a description. */
export function stepAt({ sequence, atUs, kind, node }: TraceEvent, text: string): WhyStep {
  return { sequence, atUs, kind, ...(node === undefined ? {} : { node }), text };
}

/** Describes a delivered message by its effects. A key step also has the request's fields. */
function describeDelivery(message: Rpc, effects: readonly (string | Sentence)[], isKey: boolean): Sentence {
  if (effects.length === 0) return sayBriefly(message, (isKey ? 2 : 1) * MAX_TEXT);
  const { isReply, body } = message;
  const what = say('led to', { parts: [sayShape(message), listOf('one by one', effects)] });
  // The body of a reply rarely adds anything to its effects.
  return isKey && !isReply && body !== '' && String(what).length < MAX_TEXT
    ? say('with its content', { what, content: cut(body, MAX_TEXT) })
    : what;
}
