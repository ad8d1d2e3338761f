import type { Reply } from './reply.ts';
import { NotExecuted, Unavailable } from './store.ts';

/** Commands that are begun together. */
export interface Step {
  readonly commands: readonly unknown[];
}

/**
 * Carries out steps, each when those before it are over. Gives the answer of each command, in their order. After a
 * command that no server has answered, which may yet take effect, no step is begun: it would be overtaken.
 *
 * @param begin gives the answer of each command of a step; none of the promises may reject.
 */
export function inSteps<S extends Step>(
  steps: readonly S[],
  begin: (step: S) => readonly Promise<Reply>[],
): Promise<Reply>[] {
  let before: Promise<readonly Reply[]> = Promise.resolve([]);
  return steps.flatMap((step) => {
    const begun = before.then((replies) =>
      replies.some((reply) => reply instanceof Unavailable)
        ? step.commands.map(() => Promise.resolve(new NotExecuted('this command was not started')))
        : begin(step),
    );
    before = begun.then((answers) => Promise.all(answers));
    return step.commands.map((_, place) => begun.then((answers) => answers[place] ?? null));
  });
}

/** The answer of each command, where there is one promise for all of them. */
export function eachOf(commands: readonly unknown[], answers: Promise<readonly Reply[]>): Promise<Reply>[] {
  return commands.map(async (_, place) => (await answers)[place] ?? null);
}

/** Parts a list where an item does not go with those before it. */
export function partition<T>(
  items: readonly T[],
  goesWith: (item: T, group: readonly T[]) => boolean,
): T[][] {
  const groups: T[][] = [];
  for (const item of items) {
    const group = groups.at(-1);
    if (group !== undefined && goesWith(item, group)) group.push(item);
    else groups.push([item]);
  }
  return groups;
}
