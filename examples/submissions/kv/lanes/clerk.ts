import { OutcomeUnknown } from '@lockstep/api';
import type { Host, KvClerk, KvEntry, NodeId } from '@lockstep/api';
import type { Change, Reply, Request, Service } from './wire.ts';

const PATIENCE_MS = 500;
const REST_MS = [5, 120] as const;

/** This clerk's number on the servers, and its lanes. */
interface Name {
  readonly clerk: number;
  /** The last turn of each lane. */
  readonly turns: number[];
  readonly free: number[];
}

/** Each write takes a free lane or opens a new one, so there is one lane per concurrent write. */
export class Clerk implements KvClerk {
  private name: Promise<Name> | undefined;
  private favourite = 0;

  constructor(
    private readonly host: Host,
    private readonly servers: readonly NodeId[],
  ) {}

  async get(key: string): Promise<KvEntry> {
    const reply = await this.ask({ kind: 'get', key });
    if (reply.is !== 'entry') throw new Error(`a server answered ${reply.is} to get`);
    return { value: reply.value, version: reply.version };
  }

  async put(key: string, value: string): Promise<number> {
    return (await this.write({ op: 'put', key, value })) ?? 0;
  }

  async append(key: string, value: string): Promise<number> {
    return (await this.write({ op: 'append', key, value })) ?? 0;
  }

  putIf(key: string, value: string, version: number): Promise<number | undefined> {
    return this.write({ op: 'putIf', key, value, version });
  }

  private async write(change: Change): Promise<number | undefined> {
    const asked = (this.name ??= this.introduce());
    const name = await asked;
    const lane = name.free.pop() ?? name.turns.push(0) - 1;
    const turn = (name.turns[lane] ?? 0) + 1;
    name.turns[lane] = turn;
    const reply = await this.ask({ kind: 'write', clerk: name.clerk, lane, turn, change });
    name.free.push(lane);
    if (reply.is === 'done') return reply.version ?? undefined;
    if (this.name === asked) this.name = undefined;
    throw new OutcomeUnknown(`nobody knows this clerk any more, nor what became of its ${change.op}`);
  }

  private async introduce(): Promise<Name> {
    const { random, id } = this.host;
    const nonce = `${id}-${random.uniform().toString(36).slice(2)}${random.uniform().toString(36).slice(2)}`;
    const reply = await this.ask({ kind: 'hello', nonce });
    if (reply.is !== 'welcome') throw new Error(`a server answered ${reply.is} to hello`);
    return { clerk: reply.clerk, turns: [], free: [] };
  }

  /** Tries the servers in turn until one replies. */
  private async ask(request: Request): Promise<Exclude<Reply, { is: 'busy' }>> {
    let place = this.favourite;
    let inTurn = place;
    for (let asked = 1; ; asked++) {
      let next: number | undefined;
      try {
        const server = this.host.peer<Service>(this.servers[place] ?? '');
        const reply = await server.ask(request, { timeoutMs: PATIENCE_MS });
        if (reply.is !== 'busy') {
          this.favourite = place;
          return reply;
        }
        // Ignore every third hint, in case the hints form a cycle.
        const hinted = this.servers.indexOf(reply.leader ?? '');
        if (hinted >= 0 && asked % 3 !== 0) next = hinted;
      } catch {
        // The request may have run anyway, but its number makes a retry safe.
      }
      place = next ?? ++inTurn % this.servers.length;
      if (asked % this.servers.length === 0) await this.host.clock.sleep(this.host.random.integer(...REST_MS));
    }
  }
}
