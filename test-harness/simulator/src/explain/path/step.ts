/* Words one step of the timeline. For a message, that is the message and what the receiver did because of it. */
import { withPhrase, type Sentence } from '@lockstep/sentences';
import { cut, cutPhrase, withEnd } from '../../trace/bounded.ts';
import { isDeviceCall, type TraceEvent, type WhyStep } from '../../trace/event.ts';
import { joinedFaults } from '../../trace/joined-faults.ts';
import { readMessage, describeRpcBriefly, describeMessageKind } from '../../trace/message-event.ts';
import { listOf } from '../../trace/phrases.ts';
import { describeRpc, type Rpc } from '../../trace/rpc.ts';
import { say } from '../../trace/words.ts';
import { idOf, isJudgedCall, effectsOf, type Evidence, type Story } from './story.ts';
import { stateChangesOf, messageOf, textsOf, type WorkItem } from '../../trace/work-items.ts';

/** The maximum length of each part of a step, and the maximum number of parts. */
const MAX_TEXT = 110;
const MAX_TEXTS = 3;

/** Only the steps that a violation or a finding names have this weight. Their messages' fields are the point. */
const KEY_WEIGHT = 9;

/** Describes a work item in one line, with what the rules found out about it. */
export function stepOf(
  story: Story,
  work: WorkItem,
  { notes = [], weight = 0 }: Partial<Evidence> = {},
): WhyStep {
  const { phrases, works } = story;
  const { opener } = work;
  if (opener.kind === 'fault') return stepAt(opener, describeFaults(story, opener));

  const effects = pickTexts(story, work, notes);
  const message = messageOf(work);
  if (message !== undefined) {
    const parts = effects.map((text) => phrases.of(text));
    const delivery = describeDelivery(message, parts, weight >= KEY_WEIGHT);
    return { ...stepAt(opener, phrases.add(delivery)), from: message.from };
  }
  const hasEffects = effects.length > 0;
  if (opener.kind === 'boot' && !hasEffects) return stepAt(opener, describeBoot(story, work));

  const texts = hasEffects ? effects : [shorten(story, opener.text, MAX_TEXT)];
  // A device's report about a node starts with that node's name. We show it as a step of that node.
  const { node } = phrases.seenOf(opener.text);
  if (opener.node === undefined && node !== undefined && works.nodes.includes(node)) {
    const withoutName = texts.map((text) => phrases.seenOf(text).what);
    return { ...stepAt(opener, phrases.add(listOf('one by one', withoutName))), node };
  }

  const parts = texts.map((text) => phrases.of(text));
  const what = listOf('one by one', parts);
  // Name the timer, because the bug may be that it was never reset.
  const namesTimer = opener.kind === 'timer' && hasEffects;
  const description = namesTimer ? say('by a timer', { what, timer: phrases.of(opener.text) }) : what;
  const event = shownDeviceCall(story, work, notes) ?? opener;
  return stepAt(event, phrases.add(description));
}

/** Describes all faults that hit a node at the same instant as `fault`. */
function describeFaults({ works, phrases }: Story, fault: TraceEvent): string {
  const triggers = works.ofNode(fault.node).map(({ opener }) => opener);
  const faults = triggers.filter(({ kind, atUs }) => kind === 'fault' && atUs === fault.atUs);
  return phrases.add(joinedFaults(faults.map(({ text }) => phrases.of(text))));
}

/** A step that shows a call to a device leads to the line of that call. */
function shownDeviceCall(
  { violation, tokens }: Story,
  { events }: WorkItem,
  notes: Evidence['notes'],
): TraceEvent | undefined {
  const judged = events.find((event) => isJudgedCall(event, violation));
  if (judged !== undefined) return judged;
  const isShown = (text: string): boolean => tokens.areIn(text) || notes.includes(text);
  return events.find((event) => isDeviceCall(event) && isShown(event.text));
}

/** Picks the few texts that describe a work item, and shortens them to fit into one step. */
function pickTexts(story: Story, work: WorkItem, notes: Evidence['notes']): string[] {
  const { ranked, hasClue } = rankTexts(story, work, notes);
  let texts: string[];
  if (!hasClue && ranked.length > MAX_TEXTS + 1) {
    // A long series, such as a batch of applied entries, is best described by its two ends.
    const middle = story.phrases.add(say('more effects', { count: ranked.length - 2 }));
    texts = [...ranked.slice(0, 1), middle, ...ranked.slice(-1)];
  } else {
    // A client starts its next operation only after the previous one has returned, so calls come last.
    const best = ranked.slice(0, MAX_TEXTS);
    const calls = best.filter((text) => isCall(story, text));
    const others = best.filter((text) => !isCall(story, text));
    texts = [...others, ...calls];
  }
  const characters = texts.length === 1 ? 2 * MAX_TEXT : MAX_TEXT;
  return texts.map((text) => shorten(story, text, characters));
}

/**
 * Ranks a work item's texts: first those that are about the violation, then the rules' notes, and then its other
 * effects. `hasClue` is false if it has only other effects.
 */
function rankTexts(
  story: Story,
  work: WorkItem,
  notes: Evidence['notes'],
): { ranked: string[]; hasClue: boolean } {
  const { phrases, tokens, explanation } = story;
  // The report opens with the explanation, so no step repeats it.
  const effects = effectsOf(story, work)
    .filter((text) => text !== explanation)
    .map((text) => rewordIfLost(story, work, text));
  const reported = [...textsOf(work, 'observe'), ...stateChangesOf(work)];
  const newNotes = notes
    .filter((note) => !reported.some((text) => covers(text, note)))
    .map((note) => rewordIfLost(story, work, phrases.add(note)));

  const withTokens = [...newNotes, ...effects].filter((text) => tokens.areIn(text));
  const notedEffects = effects.filter((text) => notes.some((note) => covers(text, note)));
  const relevant = [...withTokens, ...notedEffects];
  // A client may start many operations at once. Show only the operations that the violation names.
  const hasRelevantCall = relevant.some((text) => isCall(story, text));
  const others = hasRelevantCall ? effects.filter((text) => !isCall(story, text)) : effects;

  const clues = [...relevant, ...newNotes];
  return { ranked: [...new Set([...clues, ...others])], hasClue: clues.length > 0 };
}

/** Reports whether a text says that a client starts an operation. */
function isCall({ phrases }: Story, text: string): boolean {
  return idOf(phrases.of(text)) === 'trace/calls';
}

/** Reports whether a text mentions the operation that a note is about. */
function covers(text: string, note: string | Sentence): boolean {
  if (typeof note === 'string') return false;
  const operation = note.values['operation'] as string | Sentence | undefined;
  return operation !== undefined && text.includes(String(operation));
}

/** Rewords the raw form of a lost message from this work item, and leaves any other text alone. */
function rewordIfLost({ phrases, tokens }: Story, { events }: WorkItem, text: string): string {
  const loss = events.find((event) => event.kind === 'lost' && event.text === text);
  const lost = loss && readMessage(loss);
  if (lost === undefined) return text;
  const body = tokens.shorten(lost.body, MAX_TEXT / 2);
  const message = describeRpc({ ...lost, body });
  return phrases.add(say('sent in vain', { message, to: lost.to }));
}

/** Describes a boot, with the time of the crash before it. */
function describeBoot({ works, phrases }: Story, { node, opener: boot }: WorkItem): string {
  const crash = works.lastOf(node, 'crash', boot.sequence)?.opener;
  if (crash === undefined || crash.atUs >= boot.atUs) return boot.text;
  const at = (crash.atUs / 1000).toFixed(1);
  return phrases.add(say('down since', { boot: phrases.of(boot.text), at }));
}

/** Shortens a text, and also the phrase behind it, from which translations are made. */
function shorten({ phrases, tokens }: Story, text: string, characters: number): string {
  const fit = (long: string): string => tokens.shorten(long, characters);
  const phrase = phrases.of(text);
  if (typeof phrase === 'string' || text.length <= characters) return fit(text);
  // A text about a log entry ends with its index, which must stay.
  const hasIndex = phrase.values['index'] !== undefined;
  const shortText = hasIndex ? withEnd(fit(text), text) : fit(text);
  return phrases.add(withPhrase(shortText, cutPhrase(phrase, fit)));
}

/** Makes a step from an event and a description. */
export function stepAt({ sequence, atUs, kind, node }: TraceEvent, text: string): WhyStep {
  if (node === undefined) return { sequence, atUs, kind, text };
  return { sequence, atUs, kind, node, text };
}

/** Describes a delivered message by its effects. A key step also has the request's fields. */
function describeDelivery(message: Rpc, effects: readonly (string | Sentence)[], isKey: boolean): Sentence {
  if (effects.length === 0) return describeRpcBriefly(message, isKey ? 2 * MAX_TEXT : MAX_TEXT);
  const what = say('led to', { parts: [describeMessageKind(message), listOf('one by one', effects)] });
  // The body of a reply rarely adds anything to its effects.
  if (!isKey || message.isReply || message.body === '') return what;
  const hasRoom = String(what).length < MAX_TEXT;
  return hasRoom ? say('with its content', { what, content: cut(message.body, MAX_TEXT) }) : what;
}
