import type { LogClerk } from '../log.ts';
import type { Clerks } from './clerks.ts';
import { Status, type Reply } from './reply.ts';
import type { Request } from './request-reader.ts';
import { eachOf, inSteps, partition } from './steps.ts';
import { toError, type Admit, type SentCommand, type Store, type StoreCommand } from './store.ts';
import { readInteger } from './string-commands.ts';

/** A list command. Every command except `RPUSH` has a `read` function. */
interface ListCommand extends StoreCommand {
  readonly read?: (clerk: LogClerk, args: Request) => Promise<Reply>;
}

type Sent = SentCommand<ListCommand>;

const reading = { isWrite: false, keyStep: 0 } as const;

/** A log is append-only, so these are the only list commands. */
const LIST_COMMANDS: Readonly<Record<string, ListCommand>> = {
  rpush: { arity: -3, keyStep: 0, isWrite: true },
  llen: { ...reading, arity: 2, read: (clerk, [key = '']) => lengthOf(clerk, key) },
  lindex: {
    ...reading,
    arity: 3,
    read: async (clerk, [key = '', at = '']) => {
      const place = toPlace(at);
      return (await clerk.read({ key, first: place, last: place })).lines[0] ?? null;
    },
  },
  lrange: {
    ...reading,
    arity: 4,
    read: async (clerk, [key = '', first = '', last = '']) =>
      (await clerk.read({ key, first: toPlace(first), last: toPlace(last) })).lines,
  },
  type: {
    ...reading,
    arity: 2,
    read: async (clerk, [key = '']) => new Status((await lengthOf(clerk, key)) > 0 ? 'list' : 'none'),
  },
};

/** Exposes a replicated log as Redis lists. */
export class LogLists implements Store<ListCommand> {
  readonly commands = LIST_COMMANDS;
  readonly #clerks: Clerks<LogClerk>;
  readonly #admit: Admit;

  constructor(clerks: Clerks<LogClerk>, admit: Admit = (_, send) => send()) {
    this.#admit = admit;
    this.#clerks = clerks;
  }

  /** Reads are sent together, and consecutive pushes to one list become one log entry. */
  run(commands: readonly Sent[]): Promise<Reply>[] {
    const steps = partition(commands, ({ command, args }, [first]) =>
      command.isWrite
        ? first?.command.isWrite === true && first.args[0] === args[0]
        : first?.command.isWrite === false,
    ).map((group) => ({ commands: group }));
    return inSteps(steps, ({ commands: group }) =>
      group[0]?.command.isWrite === true
        ? eachOf(group, this.#append(group))
        : group.map(({ command, args }) => this.#read(command, args)),
    );
  }

  async #read({ read }: ListCommand, args: Request): Promise<Reply> {
    try {
      return await this.#clerks.ask(async (clerk) => read?.(clerk, args) ?? null);
    } catch (error) {
      return toError(error, false);
    }
  }

  async #append(commands: readonly Sent[]): Promise<readonly Reply[]> {
    const [key = ''] = commands[0]?.args ?? [];
    const lines = commands.flatMap(({ args }) => args.slice(1));
    try {
      const writes = lines.map((value) => ({ key, value }));
      const append = (): Promise<number> => this.#clerks.ask((clerk) => clerk.append(key, lines));
      let length = (await this.#admit(writes, append)) - lines.length;
      return commands.map(({ args }) => (length += args.length - 1));
    } catch (error) {
      return commands.map(() => toError(error, true));
    }
  }
}

/** Every read returns the list's length, so we just read an empty range. */
async function lengthOf(clerk: LogClerk, key: string): Promise<number> {
  return (await clerk.read({ key, first: 1, last: 0 })).length;
}

/** An index that is too large to represent exactly is out of range anyway. */
function toPlace(text: string): number {
  return Number(readInteger(text));
}
