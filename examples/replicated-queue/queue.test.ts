import { queue } from 'lockstep/linearizability';
import { simulate } from 'lockstep/simulate';
import { test } from 'vitest';
import { startClient, startServer } from './queue.ts';

test('the queue is linearizable', async () => {
  await simulate({
    server: startServer,
    client: startClient,
    clients: 4,
    model: queue,
    faults: 'harsh',
    async script(cluster) {
      let backlog = 0;
      const produce = (id: string, value = cluster.token()) => {
        backlog++;
        return cluster.record({ op: 'enqueue', key: 'q', value }, () => cluster.client(id).enqueue(value));
      };
      const consume = (id: string) => {
        backlog--;
        return cluster.record({ op: 'dequeue', key: 'q' }, () => cluster.client(id).dequeue());
      };
      // c4 only dequeues. The pauses expose bugs that need an idle server.
      const work = (id: string) => async () => {
        if (backlog >= cluster.draw.integer(3, 6)) await consume(id);
        else if (id !== 'c4') await produce(id);
        await cluster.sleep(cluster.draw.integer(0, 200));
      };
      await cluster.repeat(6000, ...cluster.clients.map(work));
      while (backlog >= 0) await consume('c1');
    },
  });
});

test('the servers recover without a request', async () => {
  await simulate({
    server: startServer,
    client: startClient,
    seeds: 20,
    async script(cluster) {
      // One server misses all items. In some seeds, it then needs a snapshot.
      const items = cluster.draw.integer(1, 100);
      cluster.crash(cluster.draw.pick(cluster.servers));
      for (let i = 0; i < items; i++) await cluster.client('c1').enqueue(cluster.token());
      cluster.crash(...cluster.servers);
      await cluster.quiet({
        until: {
          'each server has all items': ({ servers }) =>
            servers.every((one) => one.inspect().items.length === items),
        },
      });
    },
  });
});
