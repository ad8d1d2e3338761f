/*
 * Decides whether a report suggests a field's history. Most lines in a report are correct code that passed a wrong
 * value on, and their history would lead away from the mistake. So we suggest one only if a step is known to have gone
 * wrong, and its node changed the value that the first sentence names.
 */
import type { CodeNote } from '../../trace/change-log.ts';
import { fieldOf } from './fields.ts';
import { tokensIn } from './origin.ts';
import type { Moment } from './step-notes.ts';

/** The step that went wrong, and the sentence that says how. */
export interface SuspectStep {
  readonly step: Moment;
  readonly text: string;
}

/**
 * Returns the first change of the wrong step whose field the sentence names, or one of whose tokens it quotes. No
 * other value counts, because many fields hold the same index, term or node by chance.
 *
 * A name of several words, such as `votedFor`, comes first, and counts in that node's earlier steps too. A single word
 * doesn't, because most sentences mention a term or a log.
 */
export function suspectAmong(notes: readonly CodeNote[], { step, text }: SuspectStep): CodeNote | undefined {
  const sentence = inWords(text);
  const quoted = tokensIn(text);
  const changes = notes.filter(({ kind, node }) => kind === 'changed' && node === step.node);
  const spelledOut = changes.find(({ name = '' }) => {
    const words = inWords(fieldOf(name));
    return words.trim().includes(' ') && sentence.includes(words);
  });
  if (spelledOut !== undefined) return spelledOut;
  return changes.find(({ atMs, name = '', before, after }) => {
    if (atMs !== step.atMs) return false;
    const tokens = [...tokensIn(before), ...tokensIn(after)];
    return sentence.includes(inWords(fieldOf(name))) || tokens.some((token) => quoted.includes(token));
  });
}

/** Spells names as a sentence would, so that "n2 voted for n1" contains `votedFor`. Spaces mark the ends of words. */
function inWords(text: string): string {
  const words = text.match(/[A-Z]?[a-z\d]+|[A-Z]+(?![a-z])/g) ?? [];
  return ` ${words.join(' ').toLowerCase()} `;
}
