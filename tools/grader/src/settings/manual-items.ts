/* The items that a person grades, such as style. The file of overrides gives their points. */
import { msg, type Text } from '@lockstep/sentences';
import { GradingError } from '../formats/grading-error.ts';
import type { GradingConfig, LabConfig } from '../formats/schema.ts';

/** One item under `manual` in the settings. */
export interface ManualItem {
  /** The lab's id and the item's name, as in `raft/style`. A test's id has three parts, so they can't collide. */
  readonly id: string;
  /** Its maximum. */
  readonly points: number;
}

/** Lists a lab's items. Throws {@link GradingError} for a name that a line of overrides couldn't refer to. */
export function manualItemsOf(lab: string, { manual = {} }: LabConfig): ManualItem[] {
  const taken = new Set(['total', lab]);
  return Object.entries(manual).map(([name, points]) => {
    if (!/^\p{L}[\p{L}\p{M}\p{N}_-]*$/u.test(name) || taken.has(name.toLowerCase()))
      throw new GradingError(
        msg`"${name}" can't be a name under "manual". Use one word that means nothing else, such as "style".`,
        ['manual'],
      );
    taken.add(name.toLowerCase());
    return { id: `${lab}/${name}`, points };
  });
}

/** Lists the ids of every lab's items, because one file of overrides may serve labs that are graded apart. */
export function manualIdsIn({ labs = {} }: GradingConfig): string[] {
  return Object.entries(labs).flatMap(([lab, own]) => manualItemsOf(lab, own ?? {}).map(({ id }) => id));
}

/** The name that the settings gave an item. */
export function nameOfItem({ id }: Pick<ManualItem, 'id'>): string {
  return id.slice(id.indexOf('/') + 1);
}

/** Returns the id of the item that a line names, if any. Throws {@link GradingError} if several labs have that name. */
export function itemNamed(where: Text, typed: string, ids: readonly string[]): string | undefined {
  const isTyped = (text: string): boolean => text.toLowerCase() === typed.toLowerCase();
  const meant = ids.filter((id) => isTyped(id) || isTyped(nameOfItem({ id })));
  if (meant.length > 1)
    throw new GradingError(
      msg`${where}: several labs have "${typed}". Write one of these: ${meant.join(', ')}.`,
    );
  return meant[0];
}
