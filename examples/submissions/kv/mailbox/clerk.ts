import { OutcomeUnknown } from '@lockstep/api';
import type { CallOptions, Client, KvClerkFactory, KvEntry } from '@lockstep/api';
import type { Answer, Letter, Mailbox, Wish } from './letters.ts';

interface Open {
  readonly wish: Wish;
  readonly settle: (version: number) => void;
  readonly fail: (reason: OutcomeUnknown) => void;
}

interface Look {
  readonly key: string;
  readonly settle: (entry: KvEntry) => void;
}

/** This clerk's identity on the servers, until they forget it. */
interface Identity {
  readonly number: Promise<number>;
  readonly open: Map<number, Open>;
  wishes: number;
}

export const makeClerk: KvClerkFactory = (host, servers) => {
  const boxes = servers.map((server) => host.peer<Mailbox>(server));
  let favourite = host.random.integer(0, servers.length - 1);
  let self: Identity | undefined;
  let looks: Look[] = [];
  let unsent: number[] = [];

  /** Tries the servers in turn. */
  async function ask<T>(send: (box: Client<Mailbox>, options: CallOptions) => Promise<Answer<T>>): Promise<T> {
    let place = favourite;
    // Hints don't move this, so stale ones can't keep us from any server.
    let inTurn = place;
    for (let round = 1; ; round++) {
      const box = boxes[place];
      const reply = box === undefined ? undefined : await send(box, { timeoutMs: 400 }).catch(() => undefined);
      if (reply !== undefined && 'answer' in reply) {
        favourite = place;
        return reply.answer;
      }
      const hint = reply === undefined ? -1 : servers.indexOf(reply.ask);
      place = hint >= 0 && hint !== place && round % 3 !== 0 ? hint : ++inTurn % servers.length;
      if (round % servers.length === 0) await host.clock.sleep(host.random.integer(5, 80));
    }
  }

  /** Sends a letter with these writes, and retries until all of them have results. */
  async function write(identity: Identity, numbers: readonly number[]): Promise<void> {
    const from = await identity.number;
    for (;;) {
      const wishes = numbers.flatMap((number) => {
        const open = identity.open.get(number);
        return open === undefined ? [] : [open.wish];
      });
      if (wishes.length === 0) return;
      const letter: Letter = { from, heard: Math.min(...identity.open.keys()), wishes };
      const news = await ask((box, options) => box.post(letter, options));
      if (news === null) {
        if (self === identity) self = undefined;
        for (const [number] of wishes) {
          identity.open.get(number)?.fail(new OutcomeUnknown('the servers have forgotten this clerk'));
          identity.open.delete(number);
        }
        return;
      }
      for (const [number, version] of news) {
        identity.open.get(number)?.settle(version);
        identity.open.delete(number);
      }
    }
  }

  /** Writes from the same turn share one letter. */
  function wish(verb: Wish[1], key: string, value: string, version = 0): Promise<number> {
    self ??= { number: ask((box, options) => box.welcome(null, options)), open: new Map(), wishes: 0 };
    const identity = self;
    const number = identity.wishes++;
    if (unsent.push(number) === 1) {
      void Promise.resolve().then(() => {
        const numbers = unsent;
        unsent = [];
        return write(identity, numbers);
      });
    }
    return new Promise((settle, fail) =>
      identity.open.set(number, { wish: [number, verb, key, value, version], settle, fail }),
    );
  }

  async function lookAll(): Promise<void> {
    const asked = looks;
    looks = [];
    const cells = await ask((box, options) =>
      box.look(
        asked.map(({ key }) => key),
        options,
      ),
    );
    for (const [i, [value, version]] of cells.entries()) asked[i]?.settle({ value, version });
  }

  return {
    get: (key) =>
      new Promise((settle) => {
        if (looks.push({ key, settle }) === 1) void Promise.resolve().then(lookAll);
      }),
    put: (key, value) => wish('=', key, value),
    append: (key, value) => wish('+', key, value),
    putIf: async (key, value, version) => {
      const made = await wish('?', key, value, version);
      return made < 0 ? undefined : made;
    },
  };
};
