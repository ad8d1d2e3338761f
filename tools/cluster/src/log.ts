import {
  Session,
  drawNonce,
  LeaderClient,
  SequenceNumbers,
  notLeader,
  ReplicatedStateMachine,
  SingleFlight,
  type NotLeader,
  type StateMachine,
  type StoredSession,
} from '@lockstep/rsm';
import type { CallOptions, Client, Host, NodeId, KvServerFactory } from '@lockstep/api';

/*
 * A log that has no store above it. It is a program of its own, which an edition for students leaves out, for it is
 * made as the store of the key/value lab is.
 */

/** Lines for the end of one list: one entry of the replicated log. */
interface AppendInSession {
  /** The client that appends: a front end, from its start to its end. */
  readonly client: string;
  /** Numbers the client's entries; a repetition has the number of the original. */
  readonly sequence: number;
  /** The client knows what became of all its entries before this one. */
  readonly settledBelow: number;
  readonly key: string;
  readonly lines: readonly string[];
}

/** The outcome of an entry: how long the list is then. Of a late copy of an old request, nothing. */
type Appended = { readonly kind: 'appended'; readonly length: number } | { readonly kind: 'settled' };

/** A part of a list, by places that count from 0, or from the end if they are negative; both ends belong to it. */
export interface Range {
  readonly key: string;
  readonly first: number;
  readonly last: number;
}

/** The answer to a reader. */
interface ReadLines {
  readonly kind: 'lines';
  /** How long the whole list is. */
  readonly length: number;
  readonly lines: readonly string[];
}

/** The methods of the log's servers. */
interface LogRpc {
  append(entry: AppendInSession): Promise<Appended | NotLeader>;
  /** A linearizable read. */
  read(range: Range): Promise<ReadLines | NotLeader>;
}

/** A machine's state as plain data. */
interface Saved {
  readonly lists: readonly (readonly [key: string, lines: readonly string[]])[];
  readonly sessions: readonly (readonly [client: string, ...session: StoredSession<number>])[];
}

/** The state of the log's entries: lists of lines, each entry there once, however often it was sent. */
class LogMachine implements StateMachine<AppendInSession, Appended> {
  #lists = new Map<string, string[]>();
  #sessions = new Map<string, Session<number>>();

  apply(entry: AppendInSession): Appended {
    const { client, sequence, settledBelow, key, lines } = entry;
    const session = this.#sessions.get(client) ?? new Session<number>();
    this.#sessions.set(client, session);
    session.acknowledge(settledBelow);
    const known = this.look(entry);
    if (known !== undefined) return known;
    const list = this.#lists.get(key) ?? [];
    this.#lists.set(key, list);
    for (const line of lines) list.push(line);
    session.record(sequence, list.length);
    return { kind: 'appended', length: list.length };
  }

  /** The outcome of an entry, if it is known already. */
  look({ client, sequence }: AppendInSession): Appended | undefined {
    const known = this.#sessions.get(client)?.look(sequence);
    if (known === undefined || known.kind === 'new') return undefined;
    return known.kind === 'settled' ? known : { kind: 'appended', length: known.result };
  }

  read({ key, first, last }: Range): ReadLines {
    const list = this.#lists.get(key) ?? [];
    const place = (at: number): number => (at < 0 ? Math.max(0, list.length + at) : at);
    const end = last < 0 ? list.length + last : last;
    return { kind: 'lines', length: list.length, lines: end < 0 ? [] : list.slice(place(first), end + 1) };
  }

  snapshot(): Saved {
    return {
      lists: [...this.#lists],
      sessions: [...this.#sessions].map(([client, session]) => [client, ...session.save()]),
    };
  }

  restore(data: unknown): void {
    const { lists, sessions } = data as Saved;
    this.#lists = new Map(lists.map(([key, lines]) => [key, [...lines]]));
    this.#sessions = new Map(
      sessions.map(([client, ...session]) => [client, Session.restored<number>(session)]),
    );
  }
}

/** The pause after all servers were tried and none leads. */
const PAUSE_MS = 50;

/** A client of the log, which tries for ever: each append happens once. */
export class LogClerk {
  readonly #host: Host;
  #leader: LeaderClient<LogRpc>;
  readonly #client: string;
  readonly #numbers = new SequenceNumbers();

  constructor(host: Host, servers: readonly NodeId[]) {
    this.#host = host;
    this.#leader = LeaderClient.of(host, servers);
    this.#client = drawNonce(host.random);
  }

  /** Puts lines behind a list; gives its length then. */
  async append(key: string, lines: readonly string[]): Promise<number> {
    const sequence = this.#numbers.take();
    const entry = {
      client: this.#client,
      sequence,
      settledBelow: this.#numbers.firstOutstanding,
      key,
      lines,
    };
    const outcome = await this.#ask<Appended>((server, options) => server.append(entry, options));
    this.#numbers.settle(sequence);
    if (outcome.kind === 'settled') throw new Error('the servers consider this entry already finished');
    return outcome.length;
  }

  read(range: Range): Promise<ReadLines> {
    return this.#ask<ReadLines>((server, options) => server.read(range, options));
  }

  async #ask<Reply extends { readonly kind: string }>(
    request: (server: Client<LogRpc>, options: CallOptions) => Promise<Reply | NotLeader>,
  ): Promise<Reply> {
    const leader = this.#leader.fork();
    for (let attempt = 1; ; attempt++) {
      const reply = await leader.attempt(request);
      if (reply !== undefined) {
        this.#leader = leader;
        return reply;
      }
      if (attempt % leader.length === 0) await this.#host.clock.sleep(PAUSE_MS);
    }
  }
}

type Rsm = ReplicatedStateMachine<AppendInSession, Appended>;

/** Makes one server of a replicated log that is there for itself, with no store on it. */
export const createLogServer = async (
  host: Host,
  _peers: readonly NodeId[],
  { raft }: Required<Pick<Parameters<KvServerFactory>[2], 'raft'>>,
  { maxLogBytes }: { readonly maxLogBytes: number },
): Promise<void> => {
  const machine = new LogMachine();
  const rsm = await ReplicatedStateMachine.start<AppendInSession, Appended>(
    { clock: host.clock, raft },
    machine,
    { maxLogBytes, reads: 'index' },
  );
  host.serve(new LogService(host.id, machine, rsm));
};

class LogService implements LogRpc {
  readonly #self: NodeId;
  readonly #machine: LogMachine;
  readonly #rsm: Rsm;
  /** Entries under way here: a repetition waits with the original. */
  readonly #entries = new SingleFlight<Appended | NotLeader>();

  constructor(self: NodeId, machine: LogMachine, rsm: Rsm) {
    this.#self = self;
    this.#machine = machine;
    this.#rsm = rsm;
  }

  append(entry: AppendInSession): Promise<Appended | NotLeader> {
    const known = this.#machine.look(entry);
    if (known !== undefined) return Promise.resolve(known);
    return this.#entries.run(`${entry.client}.${entry.sequence}`, async () => {
      const submitted = await this.#rsm.submit(entry);
      return submitted.kind === 'applied' ? submitted.result : this.#notLeader();
    });
  }

  async read(range: Range): Promise<ReadLines | NotLeader> {
    const answered = await this.#rsm.read(() => this.#machine.read(range));
    return answered.kind === 'answered' ? answered.value : this.#notLeader();
  }

  #notLeader(): NotLeader {
    return notLeader(this.#rsm.leaderHint, this.#self);
  }
}
