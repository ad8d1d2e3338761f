import type { Host, NodeId } from '@lockstep/api';
import { kv } from '@lockstep/linearizability';
import type { Cluster, SimulationOptions } from '../src/index.ts';

/** The mistakes that {@link quorumRegister} can make. */
export const REGISTER_BUGS = [
  'a read is not written back',
  'a promise is not stored',
  'a promise is sent before it is stored',
  'a value is acknowledged before it is stored',
  'a promise is not kept',
  'an accepted ballot is no promise',
  'the first value wins',
  'clients share ballots',
] as const;

type Bug = (typeof REGISTER_BUGS)[number] | undefined;

interface Accepted {
  readonly ballot: number;
  readonly value: string;
}

interface Acceptor {
  prepare(ballot: number): Promise<Accepted | number>;
  accept(proposal: Accepted): Promise<Accepted | number>;
}

/** An acceptor refuses by returning its promise. */
async function startAcceptor(host: Host, bug: Bug): Promise<void> {
  let promised = (await host.disk.read<number>('promised')) ?? 0;
  let accepted = (await host.disk.read<Accepted>('accepted')) ?? { ballot: 0, value: '' };
  host.serve({
    async prepare(ballot) {
      if (ballot < promised) return promised;
      promised = ballot;
      const known = accepted;
      const stored = host.disk.write(bug === 'a promise is not stored' ? { accepted } : { promised });
      if (bug !== 'a promise is sent before it is stored') await stored;
      return known;
    },
    async accept(proposal) {
      if (proposal.ballot < (bug === 'a promise is not kept' ? accepted.ballot : promised)) return promised;
      if (bug !== 'an accepted ballot is no promise') promised = proposal.ballot;
      accepted = proposal;
      const stored = host.disk.write({ promised, accepted });
      if (bug !== 'a value is acknowledged before it is stored') await stored;
      return proposal;
    },
  } satisfies Acceptor);
}

function startProposer(host: Host, servers: readonly NodeId[], bug: Bug) {
  let highest = 0;
  const ask = (method: keyof Acceptor, argument: unknown) =>
    new Promise<Accepted[] | undefined>((resolve) => {
      const granted: Accepted[] = [];
      const calls = servers.map(async (id) => {
        const reply = await host.peer<Acceptor>(id)[method](argument as never, { timeoutMs: 300 });
        if (typeof reply === 'number') highest = Math.max(highest, reply);
        else if (granted.push(reply) > servers.length / 2) resolve([...granted]);
      });
      void Promise.allSettled(calls).then(() => resolve(undefined));
    });
  /** Appending nothing is a read. */
  async function append(token: string): Promise<string> {
    for (;;) {
      await host.clock.sleep(host.random.integer(0, 150));
      const ballot = (highest +=
        10 - (highest % 10) + (bug === 'clients share ballots' ? 0 : Number(host.id[1])));
      const promises = await ask('prepare', ballot);
      if (bug !== 'the first value wins') promises?.sort((a, b) => b.ballot - a.ballot);
      const old = promises?.[0]?.value;
      if (old === undefined) continue;
      if (token === '' && bug === 'a read is not written back') return old;
      const value = old.includes(token) ? old : old + token;
      if (await ask('accept', { ballot, value })) return value;
    }
  }
  return { append };
}

/** A register without a leader or a log: the clients run CASPaxos, and the servers never call each other. */
export function quorumRegister(bug?: Bug): SimulationOptions<void, ReturnType<typeof startProposer>> {
  const work = (cluster: Cluster<void, ReturnType<typeof startProposer>>, id: NodeId) => () => {
    const value = cluster.draw.chance(0.5) ? cluster.token() : '';
    const input = value === '' ? { op: 'get', key: 'x' } : { op: 'append', key: 'x', value };
    return cluster.record(input, () => cluster.client(id).append(value));
  };
  return {
    server: (host) => startAcceptor(host, bug),
    client: (host, servers) => startProposer(host, servers, bug),
    clients: 3,
    model: kv as never,
    faults: 'harsh',
    script: (cluster) => cluster.repeat(6000, ...cluster.clients.map((id) => work(cluster, id))),
  };
}
