import type { LogClerk, Range, ReadLines } from '../log.ts';
import type { Clerks } from './clerks.ts';
import { checkInTime } from './deadline.ts';
import { MAX_ARGUMENTS, MAX_REPLY_BYTES } from './limits.ts';
import { replyTooLarge, sizeOf, Status, type Reply } from './reply.ts';
import type { Request } from './request-reader.ts';
import { eachOf, inSteps, partition } from './steps.ts';
import { toError, type Admit, type SentCommand, type Store, type StoreCommand } from './store.ts';
import { readInteger } from './string-commands.ts';

/** A list command. Every command except `RPUSH` reads a range. */
interface ListCommand extends StoreCommand {
  readonly range?: (args: Request) => Range;
  readonly reply?: (read: ReadLines) => Reply;
}

type Sent = SentCommand<ListCommand>;

/** A long range is read in pages of this size, so that the leader can serve other clients in between. */
const PAGE_BYTES = 262_144;

/** Every read returns the list's length, so a command that needs only that reads an empty range. */
const reading = {
  isWrite: false,
  keyStep: 0,
  range: ([key = '']: Request): Range => ({ key, first: 1, last: 0 }),
} as const;

/** A log is append-only, so these are the only list commands. */
const LIST_COMMANDS: Readonly<Record<string, ListCommand>> = {
  rpush: { arity: -3, keyStep: 0, isWrite: true },
  llen: { ...reading, arity: 2, reply: ({ length }) => length },
  lindex: {
    ...reading,
    arity: 3,
    range: ([key = '', at = '']) => ({ key, first: toPlace(at), last: toPlace(at) }),
    reply: ({ lines }) => lines[0] ?? null,
  },
  lrange: {
    ...reading,
    arity: 4,
    range: ([key = '', first = '', last = '']) => ({ key, first: toPlace(first), last: toPlace(last) }),
    reply: ({ lines }) => lines,
  },
  type: { ...reading, arity: 2, reply: ({ length }) => new Status(length > 0 ? 'list' : 'none') },
};

/** Exposes a replicated log as Redis lists. */
export class LogLists implements Store<ListCommand> {
  readonly commands = LIST_COMMANDS;
  readonly #clerks: Clerks<Pick<LogClerk, 'read' | 'append'>>;
  readonly #admit: Admit;

  constructor(clerks: Clerks<Pick<LogClerk, 'read' | 'append'>>, admit: Admit = (_, send) => send()) {
    this.#admit = admit;
    this.#clerks = clerks;
  }

  /** Consecutive reads of one list are sent together, and consecutive pushes to it become one log entry. */
  run(commands: readonly Sent[]): Promise<Reply>[] {
    const steps = partition(
      commands,
      ({ command, args }, group) =>
        group[0]?.command.isWrite === command.isWrite &&
        group[0].args[0] === args[0] &&
        group.reduce((sum, sent) => sum + sent.args.length, args.length) <= MAX_ARGUMENTS,
    ).map((group) => ({ commands: group }));
    return inSteps(steps, ({ commands: group }) =>
      group[0]?.command.isWrite === true ? eachOf(group, this.#append(group)) : this.#readInOrder(group),
    );
  }

  /** A list only grows. So a read that finds it shorter than an earlier read did has overtaken that read. */
  #readInOrder(commands: readonly Sent[]): Promise<Reply>[] {
    let longest = 0;
    let before: Promise<unknown> = Promise.resolve();
    return commands.map(({ command, args }) => {
      const start = async (): Promise<readonly [Range, ReadLines]> => {
        const range = (command.range ?? reading.range)(args);
        return [range, await this.#readPage(range)];
      };
      const answer = Promise.allSettled([start(), before])
        .then(async ([started]) => {
          if (started.status === 'rejected') throw started.reason;
          const [range, page] = started.value[1].length < longest ? await start() : started.value;
          longest = page.length;
          return command.reply?.(await this.#readRest(range, page)) ?? null;
        })
        .catch((error: unknown) => toError(error, false));
      before = answer;
      return answer;
    });
  }

  /** Completes a range, as the list was when its first page was read. */
  async #readRest(range: Range, page: ReadLines): Promise<ReadLines> {
    const place = (at: number): number => (at < 0 ? page.length + at : at);
    const first = Math.max(0, place(range.first));
    const last = Math.min(place(range.last), page.length - 1);
    const lines = [...page.lines];
    let bytes = sizeOf(lines);
    while (first + lines.length <= last) {
      const more = await this.#readPage({ key: range.key, first: first + lines.length, last });
      if (more.lines.length === 0) throw new Error('the list has lost lines that were read before');
      for (const line of more.lines) lines.push(line);
      bytes += sizeOf(more.lines);
      if (bytes > MAX_REPLY_BYTES) throw replyTooLarge();
    }
    return { ...page, lines };
  }

  #readPage(range: Range): Promise<ReadLines> {
    return this.#clerks.ask((clerk) => clerk.read({ ...range, pageBytes: PAGE_BYTES }));
  }

  async #append(commands: readonly Sent[]): Promise<readonly Reply[]> {
    const [key = ''] = commands[0]?.args ?? [];
    const lines = commands.flatMap(({ args }) => args.slice(1));
    try {
      const writes = lines.map((value) => ({ key, value }));
      const append = async (): Promise<number> => {
        checkInTime(commands);
        return this.#clerks.ask((clerk) => clerk.append(key, lines));
      };
      let length = (await this.#admit(writes, append)) - lines.length;
      return commands.map(({ args }) => (length += args.length - 1));
    } catch (error) {
      return commands.map(() => toError(error, true));
    }
  }
}

/** An index that is too large to represent exactly is out of range anyway. */
function toPlace(text: string): number {
  return Number(readInteger(text));
}
