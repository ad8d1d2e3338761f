import type { PageSpeech } from '@lockstep/grader';
import { Phrases, shownTexts, textsOfFilm, worded, type PhraseOfText } from '@lockstep/test-harness/trace';
import type { RunView } from '@lockstep/viewer';
import { said, saidVerdict, type Io, type Speech } from './io.ts';

/** Returns the language options for the grader's pages. Empty for English. */
export function speechOf(io: Io): { readonly speech?: PageSpeech } {
  const { page, say } = io;
  if (page === undefined || say === undefined) return {};
  return { speech: { tag: page.tag, say, sayRun: (view) => inLanguage(io, view) } };
}

/** Returns the translations of a run's texts, keyed by the English. */
export function wordsOf(io: Speech, phrases: readonly PhraseOfText[]): Record<string, string> {
  return Object.fromEntries(phrases.map(([text, phrase]) => [text, said(io, worded(text, phrase))]));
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
    ...(failure === undefined
      ? {}
      : {
          failure: {
            ...failure,
            headline: say(failure.headline),
            ...(failure.mistake && {
              mistake: {
                ...failure.mistake,
                headline: say(failure.mistake.headline),
                message: saidVerdict(io, failure.mistake),
              },
            }),
            message: saidVerdict(io, failure),
            earlier: (failure.earlier ?? []).map((cause) => ({ message: saidVerdict(io, cause) })),
            hints: failure.hints.map((hint) => ({ message: saidVerdict(io, hint) })),
          },
        }),
    notes: notes.map(say),
    commands: commands.map(({ name, command }) => ({ name: say(name), command })),
    links: links.map(({ text, href }) => ({ text: say(text), href })),
  };
}
