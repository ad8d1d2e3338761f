/* A user's program for 1.4.0. Never edit it, because a test pins its runs. */
import { kv } from '@lockstep/linearizability';
import { simulate, type Faults, type Summary } from '../src/index.ts';

interface Store {
  append(value: string): Promise<void>;
  get(key: string): Promise<string>;
}

/** Tests a store on n1 that the other servers forward to. `note` gets the time and result of every operation. */
export function testStore(
  { faults, isDurable }: { readonly faults: true | Faults; readonly isDurable: boolean },
  note: (line: string) => void = () => undefined,
): Promise<Summary> {
  return simulate({
    async server(host) {
      let text = (await host.disk.read<string>('text')) ?? '';
      let written = Promise.resolve();
      const primary = host.peer<Store>('n1');
      host.serve({
        async append(value: string) {
          if (host.id !== 'n1') return primary.append(value);
          text += value;
          written = host.disk.write({ text });
          if (isDurable) await written;
        },
        async get(key: string) {
          if (host.id !== 'n1') return primary.get(key);
          const seen = text;
          await written;
          return seen;
        },
      });
    },
    client(host, servers) {
      const server = () => host.peer<Store>(`n${host.random.integer(1, servers.length)}`);
      return { append: (value: string) => server().append(value), get: () => server().get('k') };
    },
    model: kv,
    faults,
    seeds: 10,
    shrink: false,
    async script(cluster) {
      const noted = async (operation: Promise<unknown>): Promise<void> => {
        const result = await operation.catch(() => 'failed');
        note(JSON.stringify([cluster.now, result, cluster.servers.filter((id) => cluster.isUp(id))]));
      };
      const append = (value = cluster.token()) =>
        cluster.record({ op: 'append', key: 'k', value }, () => cluster.client('c1').append(value));
      const get = () => cluster.record({ op: 'get', key: 'k' }, () => cluster.client('c2').get());
      await cluster.repeat(
        5000,
        () => noted(append()),
        () => noted(get()),
      );
    },
  });
}
