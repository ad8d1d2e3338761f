import { describeFailure, Phrases, shownTexts, textsOfFilm, withPhrase } from '@lockstep/test-harness/trace';
import type { FailureReport, PhraseOfText } from '@lockstep/test-harness/trace';
import type { RunView, LocalizedFailure } from '@lockstep/viewer';
import { localize, type Localizer } from '../terminal/io.ts';

/** Returns the translations of a run's texts, keyed by the English. */
export function wordsOf(io: Localizer, phrases: readonly PhraseOfText[]): Record<string, string> {
  return Object.fromEntries(phrases.map(([text, phrase]) => [text, localize(io, withPhrase(text, phrase))]));
}

/** Returns a failure's report in the user's language. */
export function reportIn(io: Localizer, { reported }: Pick<LocalizedFailure, 'reported'>): FailureReport {
  return describeFailure(reported, (text) => localize(io, text));
}

/** Translates the page of a run. Text that comes from the code under test isn't translated. */
export function inLanguage(io: Localizer, view: RunView): RunView {
  const { page } = io;
  if (page === undefined) return view;
  const { test, failure, trace, states, phrases, why, notes, commands, links = [] } = view;
  const translate = (text: string): string => localize(io, text);
  const all = new Phrases(phrases);
  const known = all.entries([...shownTexts(trace, states, why), ...textsOfFilm(view.film)]);
  return {
    ...view,
    language: { ...page, words: { ...wordsOf(io, known), ...page.words } },
    test: { ...test, title: translate(test.title), about: translate(test.about) },
    ...(failure && { failure: { ...failure, report: reportIn(io, failure) } }),
    notes: notes.map((note) => localize(io, all.of(note))),
    commands: commands.map(({ name, command }) => ({ name: translate(name), command })),
    links: links.map(({ text, href }) => ({ text: translate(text), href })),
  };
}
