/* A teacher may edit only the English handout. Those edits must reach the readers of a translation too. */
import type { Section, Step } from '@lockstep/handouts/steps';

/** Marks a passage that replaces its outdated translation. */
export interface MaybeEnglish {
  readonly isEditedInEnglish?: true;
}

/** A step in the reader's language, unless it's marked. */
export type ShownStep = Step & MaybeEnglish;

/** A section in the reader's language. Its mark covers only the text before its steps. */
export type ShownSection = Omit<Section, 'steps'> & MaybeEnglish & { readonly steps: readonly ShownStep[] };

/** A handout, or a passage of it, as we shipped it and as the course has it now. */
interface Versions<T> {
  readonly ours: T;
  readonly theirs: T;
}

type Passage = Pick<Step, 'title' | 'text'>;

/**
 * Returns the translation, with the English text of each step or introduction that was edited only in English. A
 * teacher who has added or removed steps in the translation maintains it, so it's left as it is.
 */
export function withEnglishEdits(
  english: Versions<readonly Section[]>,
  translation: Versions<readonly Section[]>,
): readonly ShownSection[] {
  if (outlineOf(translation.theirs) !== outlineOf(english.ours)) return translation.theirs;
  const stepOf = (sections: readonly Section[], { id }: Step): Step | undefined =>
    sections.flatMap(({ steps }) => steps).find((step) => step.id === id);
  return english.theirs.map((section) => {
    const at = english.ours.findIndex(({ title }) => title === section.title);
    const steps = section.steps.map((step) =>
      newest(step, stepOf(english.ours, step), {
        ours: stepOf(translation.ours, step),
        theirs: stepOf(translation.theirs, step),
      }),
    );
    const translated = { ours: translation.ours[at], theirs: translation.theirs[at] };
    return { ...newest(section, english.ours[at], translated), steps };
  });
}

function newest<T extends Passage>(
  english: T,
  original: T | undefined,
  { ours, theirs }: Versions<T | undefined>,
): T & MaybeEnglish {
  const isCurrent = theirs !== undefined && (isSame(english, original) || !isSame(theirs, ours));
  return isCurrent ? theirs : { ...english, isEditedInEnglish: true };
}

function isSame(one: Passage, other: Passage | undefined): boolean {
  // An editor may have reflowed the lines.
  const wordsOf = ({ title, text }: Passage): string => `${title} ${text}`.replace(/\s+/g, '');
  return other !== undefined && wordsOf(one) === wordsOf(other);
}

function outlineOf(sections: readonly Section[]): string {
  return JSON.stringify(sections.map(({ steps }) => steps.map(({ id }) => id)));
}
