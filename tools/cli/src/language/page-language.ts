import { describeFailure, Phrases, shownTexts, textsOfFilm, worded } from '@lockstep/test-harness/trace';
import type { FailureReport, PhraseOfText } from '@lockstep/test-harness/trace';
import type { RunView, WordedFailure } from '@lockstep/viewer';
import { said, type Speech } from '../terminal/io.ts';

/** Returns the translations of a run's texts, keyed by the English. */
export function wordsOf(io: Speech, phrases: readonly PhraseOfText[]): Record<string, string> {
  return Object.fromEntries(phrases.map(([text, phrase]) => [text, said(io, worded(text, phrase))]));
}

/** Returns a failure's report in the user's language. */
export function reportIn(io: Speech, { reported }: Pick<WordedFailure, 'reported'>): FailureReport {
  return describeFailure(reported, (text) => said(io, text));
}

/** Translates the page of a run. Text that comes from the code under test isn't translated. */
export function inLanguage(io: Speech, view: RunView): RunView {
  const { page } = io;
  if (page === undefined) return view;
  const { test, failure, trace, states, phrases, why, notes, commands, links = [] } = view;
  const say = (text: string): string => said(io, text);
  const known = new Phrases(phrases).entries([...shownTexts(trace, states, why), ...textsOfFilm(view.film)]);
  return {
    ...view,
    language: { ...page, words: { ...wordsOf(io, known), ...page.words } },
    test: { ...test, title: say(test.title), about: say(test.about) },
    ...(failure && { failure: { ...failure, report: reportIn(io, failure) } }),
    notes: notes.map(say),
    commands: commands.map(({ name, command }) => ({ name: say(name), command })),
    links: links.map(({ text, href }) => ({ text: say(text), href })),
  };
}
