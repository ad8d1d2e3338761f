import type { CallContext, Host } from '@lockstep/api';
import type { Actions } from './check.ts';

/** A request that is waiting for its reply. The request's argument is its name. */
interface Held {
  readonly name: unknown;
  readonly answer: (value: unknown) => void;
}

/**
 * A node with four handlers. `echo` returns its argument, `whoCalls` returns the caller's id, `note` stores its
 * argument, and `hold` replies once it is released.
 */
export function callee(host: Host): Actions {
  const notes: unknown[] = [];
  const held: Held[] = [];
  host.serve({
    echo: (args: unknown) => args,
    whoCalls: (_args: unknown, { from }: CallContext) => from,
    note: (args: unknown) => void notes.push(args),
    hold: (name: unknown) => new Promise((answer) => held.push({ name, answer })),
  });
  return {
    notes: () => notes,
    held: () => held.map(({ name }) => name),
    /** Releases the held request with this name, and replies with the name. */
    letGo: (name: unknown) => {
      const index = held.findIndex((request) => request.name === name);
      for (const { answer } of held.splice(index, 1)) answer(name);
    },
  };
}
