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
 * The list service for a bare log. It is a separate program, because it resembles a solution to the key/value lab and
 * must be left out of the students' edition.
 */

/** One log entry: lines to append to a list. */
interface AppendInSession {
  /** Identifies one run of a front end. */
  readonly client: string;
  /** The client's sequence number. A retry reuses it. */
  readonly sequence: number;
  /** The client has received the results of all its requests with lower numbers. */
  readonly settledBelow: number;
  readonly key: string;
  readonly lines: readonly string[];
}

/** The list's new length, or `settled` for a late duplicate of an old request. */
type Appended = { readonly kind: 'appended'; readonly length: number } | { readonly kind: 'settled' };

/** An inclusive range of a list. Indexes count from 0, or from the end if they are negative. */
export interface Range {
  readonly key: string;
  readonly first: number;
  readonly last: number;
  /** If set, the reply ends with the line that brings it to this size. */
  readonly pageBytes?: number;
}

/** What a line adds to a page besides its text, so that a page of empty lines ends too. */
const LINE_OVERHEAD = 16;

/** The reply to a read. */
export interface ReadLines {
  readonly kind: 'lines';
  /** The length of the whole list. */
  readonly length: number;
  readonly lines: readonly string[];
}

/** The RPC methods that each log server provides. */
interface LogRpc {
  append(entry: AppendInSession): Promise<Appended | NotLeader>;
  /** A linearizable read. */
  read(range: Range): Promise<ReadLines | NotLeader>;
}

/** The state machine's snapshot. */
interface Saved {
  readonly lists: readonly (readonly [key: string, lines: readonly string[]])[];
  readonly sessions: readonly (readonly [client: string, ...session: StoredSession<number>])[];
}

/** The state machine, which stores lists of lines. Each entry is applied once, even if it was sent several times. */
class LogMachine implements StateMachine<AppendInSession, Appended> {
  #lists = new Map<string, string[]>();
  #sessions = new Map<string, Session<number>>();

  apply(entry: AppendInSession): Appended {
    const { client, sequence, settledBelow, key, lines } = entry;
    const session = this.#sessions.getOrInsertComputed(client, () => new Session());
    session.acknowledge(settledBelow);
    const known = this.look(entry);
    if (known !== undefined) return known;
    const list = this.#lists.getOrInsert(key, []);
    for (const line of lines) list.push(line);
    session.record(sequence, list.length);
    return { kind: 'appended', length: list.length };
  }

  /** Returns an entry's result if it has already been applied. */
  look({ client, sequence }: AppendInSession): Appended | undefined {
    const known = this.#sessions.get(client)?.look(sequence);
    if (known === undefined || known.kind === 'new') return undefined;
    return known.kind === 'settled' ? known : { kind: 'appended', length: known.result };
  }

  read({ key, first, last, pageBytes = Infinity }: Range): ReadLines {
    const list = this.#lists.get(key) ?? [];
    const place = (at: number): number => (at < 0 ? list.length + at : at);
    const end = Math.min(place(last), list.length - 1);
    const lines: string[] = [];
    for (let at = Math.max(0, place(first)), bytes = 0; at <= end && bytes < pageBytes; at++) {
      const line = list[at] ?? '';
      lines.push(line);
      bytes += line.length + LINE_OVERHEAD;
    }
    return { kind: 'lines', length: list.length, lines };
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

/** The delay after trying all servers without finding a leader. */
const PAUSE_MS = 50;

/** A client of the log. It retries forever, and each append takes effect exactly once. */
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

  /** Appends lines to a list, and returns its new length. */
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

/** Creates one server of the list service. */
export const createLogServer = async (
  host: Host,
  _peers: readonly NodeId[],
  { raft }: Required<Pick<Parameters<KvServerFactory>[2], 'raft'>>,
  options: { readonly maxLogBytes: number },
): Promise<void> => {
  const machine = new LogMachine();
  const rsm = await ReplicatedStateMachine.start<AppendInSession, Appended>(
    { clock: host.clock, raft },
    machine,
    {
      get maxLogBytes() {
        return options.maxLogBytes;
      },
      reads: 'index',
    },
  );
  host.serve(new LogService(host.id, machine, rsm));
};

class LogService implements LogRpc {
  readonly #self: NodeId;
  readonly #machine: LogMachine;
  readonly #rsm: Rsm;
  /** The entries in flight. A retry waits for the original. */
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
    const outcome = await this.#rsm.read(() => this.#machine.read(range));
    return outcome.kind === 'answered' ? outcome.value : this.#notLeader();
  }

  #notLeader(): NotLeader {
    return notLeader(this.#rsm.leaderHint, this.#self);
  }
}
