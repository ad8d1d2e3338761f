import { isOverdue } from './deadline.ts';
import type { Reply } from './reply.ts';
import { NotStarted, toError, Unavailable, type SentCommand } from './store.ts';

/** Commands that start together. */
export interface Step {
  readonly commands: readonly SentCommand[];
}

/**
 * Runs steps one after another, and returns each command's reply in order. If a command times out, we skip the
 * remaining steps. The command could still take effect after them, which would break the order.
 *
 * @param begin returns the replies of one step; the promises must not reject.
 */
export function inSteps<S extends Step>(
  steps: readonly S[],
  begin: (step: S) => readonly Promise<Reply>[],
): Promise<Reply>[] {
  let before: Promise<readonly Reply[]> = Promise.resolve([]);
  return steps.flatMap((step) => {
    const begun = before.then((replies) =>
      replies.some((reply) => reply instanceof Unavailable) || isOverdue(step.commands)
        ? notStarted(step.commands)
        : byDeadline(step, begin(step)),
    );
    before = begun.then((answers) => Promise.all(answers));
    return step.commands.map((_, place) => begun.then((answers) => answers[place] ?? null));
  });
}

/** Returns the replies to commands that are skipped. */
export function notStarted(commands: readonly unknown[]): Promise<Reply>[] {
  const reply = Promise.resolve(new NotStarted());
  return commands.map(() => reply);
}

/** Replaces the replies that aren't ready by their client's deadline with errors. */
function byDeadline({ commands }: Step, answers: readonly Promise<Reply>[]): readonly Promise<Reply>[] {
  const all = commands[0]?.deadline?.race(Promise.all(answers));
  if (all === undefined) return answers;
  return commands.map(({ command }, place) => {
    const answer = answers[place] ?? null;
    const atTheLatest = all.then(
      () => answer,
      (error: unknown) => toError(error, command.isWrite),
    );
    return Promise.race([answer, atTheLatest]);
  });
}

/** Splits one promise for all replies into a promise per command. */
export function eachOf(
  commands: readonly unknown[],
  answers: Promise<readonly (Reply | Promise<Reply>)[]>,
): Promise<Reply>[] {
  return commands.map(async (_, place) => (await answers)[place] ?? null);
}

/** Splits a list into groups of consecutive items. An item that doesn't fit the current group starts a new one. */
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
