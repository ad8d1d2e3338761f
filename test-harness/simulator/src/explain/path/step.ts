import { worded, type Sentence } from '@lockstep/sentences';
import { cut, cutPhrase, withEnd } from '../../trace/bounded.ts';
import { isDeviceCall, type TraceEvent, type WhyStep } from '../../trace/event.ts';
import { joinedFaults } from '../../trace/joined-faults.ts';
import { readMessage, sayBriefly, sayShape } from '../../trace/message-event.ts';
import { listOf } from '../../trace/phrases.ts';
import { sayRpc, type Rpc } from '../../trace/rpc.ts';
import { say } from '../../trace/words.ts';
import { idOf, isJudgedCall, newsOf, type Evidence, type Story } from './story.ts';
import { insideOf, messageOf, textsOf, type Work } from '../../trace/works.ts';

/** The maximum length of each part of a step, and the maximum number of parts. */
const MAX_TEXT = 110;
const MAX_TEXTS = 3;

/** Only the steps that a violation or a finding names have this weight. Their messages' fields are the point. */
const KEY_WEIGHT = 9;

/** Describes a work item in one line, with what the rules found out about it. */
export function stepOf(
  story: Story,
  work: Work,
  { said: clues = [], weight = 0 }: Partial<Evidence> = {},
): WhyStep {
  const { phrases, works } = story;
  const { opener } = work;
  if (opener.kind === 'fault') {
    const all = works.ofNode(opener.node).filter((one) => one.opener.kind === 'fault');
    const texts = all.flatMap((one) => (one.opener.atUs === opener.atUs ? one.opener.text : []));
    return stepAt(opener, phrases.add(joinedFaults(texts.map((text) => phrases.of(text)))));
  }
  const texts = pickTexts(story, work, clues);
  const message = messageOf(work);
  if (message !== undefined) {
    const parts = texts.map((text) => phrases.of(text));
    const text = phrases.add(describeDelivery(message, parts, weight >= KEY_WEIGHT));
    return { ...stepAt(opener, text), from: message.from };
  }
  if (opener.kind === 'boot' && texts.length === 0) return stepAt(opener, describeBoot(story, work));
  const parts = texts.length === 0 ? [shorten(story, opener.text, MAX_TEXT)] : texts;
  // A device's report about a node starts with that node's name.
  const { node } = phrases.seenOf(opener.text);
  if (opener.node === undefined && node !== undefined && works.nodes.includes(node)) {
    const seen = parts.map((text) => phrases.seenOf(text).what);
    return { ...stepAt(opener, phrases.add(listOf('one by one', seen))), node };
  }
  const effects = parts.map((text) => phrases.of(text));
  const what = listOf('one by one', effects);
  // Name the timer, because the bug may be that it was never reset.
  const isTimer = opener.kind === 'timer' && texts.length > 0;
  const described = isTimer ? say('by a timer', { what, timer: phrases.of(opener.text) }) : what;
  return stepAt(shownCall(story, work, clues) ?? opener, phrases.add(described));
}

/** A step that shows a call to a device leads to the line of that call. */
function shownCall(
  { violation, tokens }: Story,
  { events }: Work,
  clues: Evidence['said'],
): TraceEvent | undefined {
  return (
    events.find((event) => isJudgedCall(event, violation)) ??
    events.find((event) => isDeviceCall(event) && (tokens.areIn(event.text) || clues.includes(event.text)))
  );
}

/** Picks the texts for a work item: first those with the violation's values, and then the rules' clues. */
function pickTexts(story: Story, work: Work, said: readonly (string | Sentence)[]): string[] {
  const { phrases, tokens, explanation } = story;
  // The report opens with the explanation, so no step repeats it.
  const news = newsOf(story, work)
    .filter((text) => text !== explanation)
    .map((text) => readable(story, work, text));
  const all = [...textsOf(work, 'observe'), ...insideOf(work)];
  const extra = said.filter((one) => !isSaid(one, all)).map((one) => readable(story, work, phrases.add(one)));
  const named = [
    ...[...extra, ...news].filter((text) => tokens.areIn(text)),
    ...news.filter((text) => said.some((one) => isSaid(one, [text]))),
  ];
  // A client may start many operations at once. Show only the operations that the violation names.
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
  return texts.map((text) => shorten(story, text, (texts.length === 1 ? 2 : 1) * MAX_TEXT));
}

/** Rewords the raw form of a lost message from this work item, and leaves any other text alone. */
function readable({ phrases, tokens }: Story, { events }: Work, text: string): string {
  const event = events.find((one) => one.kind === 'lost' && one.text === text);
  const lost = event === undefined ? undefined : readMessage(event);
  if (lost === undefined) return text;
  const message = sayRpc({ ...lost, body: tokens.shorten(lost.body, MAX_TEXT / 2) });
  return phrases.add(say('sent in vain', { message, to: lost.to }));
}

/** Describes a boot, with the time of the crash before it. */
function describeBoot({ works, phrases }: Story, { node, opener }: Work): string {
  const { sequence, atUs, text } = opener;
  const crashUs = works.lastOf(node, 'crash', sequence)?.opener.atUs ?? atUs;
  const values = { boot: phrases.of(text), at: (crashUs / 1000).toFixed(1) };
  return crashUs < atUs ? phrases.add(say('down since', values)) : text;
}

function shorten({ phrases, tokens }: Story, text: string, characters: number): string {
  const short = (one: string): string => tokens.shorten(one, characters);
  const said = phrases.of(text);
  if (typeof said === 'string' || text.length <= characters) return short(text);
  const shown = said.values['index'] === undefined ? short(text) : withEnd(short(text), text);
  return phrases.add(worded(shown, cutPhrase(said, short)));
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
