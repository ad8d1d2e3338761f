import { describe, expect, it } from 'vitest';
import { BaseCluster } from '../../src/cluster/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import type { Verdict } from '../../src/suite/index.ts';
import { toyRun, type ToyNode } from './toy.ts';

class Cluster extends BaseCluster<ToyNode> {}

interface Outcome {
  readonly verdict: Verdict;
  /** What n2 received, and which replies n1 received. */
  readonly requests: number[];
  readonly replies: number[];
}

/** Has n1 send 1, 2 and 3 to n2, 5 ms apart. n2 replies with ten times the number. */
async function meddling(meddle: (cluster: Cluster) => Promise<unknown>): Promise<Outcome> {
  const requests: number[] = [];
  const replies: number[] = [];
  const run = toyRun(
    (host) => {
      host.serve({ take: (number: number) => (requests.push(number), 10 * number) });
      const peer = host.peer<{ take(number: number): number }>('n2');
      const send = (number: number): void =>
        void peer.take(number).then(
          (reply) => replies.push(reply),
          () => undefined,
        );
      if (host.id === 'n1')
        for (const number of [1, 2, 3]) void host.clock.sleep(5 * number).then(() => send(number));
      return {};
    },
    async (world) => {
      await meddle(new Cluster(world));
      await world.sleep(50);
    },
    { servers: 2 },
  );
  return { verdict: (await runSimulation(run)).verdict, requests, replies };
}

const PASS = { status: 'pass' };

describe('a script that names a message', () => {
  it('sees it without disturbing it', async () => {
    let seen: unknown;
    const outcome = await meddling(async (cluster) => (seen = await cluster.next({ reply: 'take', nth: 2 })));
    expect(seen).toMatchObject({ from: 'n2', to: 'n1', method: 'take', body: 20 });
    expect(outcome).toEqual({ verdict: PASS, requests: [1, 2, 3], replies: [10, 20, 30] });
  });

  it('drops it, without having to wait', async () => {
    const outcome = await meddling(async (cluster) => {
      void cluster.drop({ request: 'take', where: (number) => number === 2 });
      void cluster.drop({ to: 'n1' });
      await cluster.sleep(0);
    });
    expect(outcome).toEqual({ verdict: PASS, requests: [1, 3], replies: [30] });
  });

  it('drops two messages if it asks twice', async () => {
    const { requests } = await meddling((cluster) =>
      Promise.all([cluster.drop({ from: 'n1' }), cluster.drop({ from: 'n1' })]),
    );
    expect(requests).toEqual([3]);
  });

  it('holds it back, and delivers it only once', async () => {
    const { requests } = await meddling(async (cluster) => {
      const held = await cluster.hold({ request: 'take' });
      await cluster.sleep(30);
      held.deliver();
      held.deliver();
    });
    expect(requests).toEqual([2, 3, 1]);
  });

  it('crashes its sender, and the message still arrives', async () => {
    const outcome = await meddling((cluster) => cluster.crashSender({ reply: 'take' }));
    expect(outcome).toEqual({ verdict: PASS, requests: [1], replies: [10] });
  });

  it('fails if the message never comes, and learns which methods there are', async () => {
    const { verdict } = await meddling((cluster) => cluster.next({ request: 'tkae', withinMs: 20 }));
    expect(verdict).toMatchObject({
      property: 'check',
      message: expect.stringMatching(/waited 20 ms for the message \{ request: tkae \}.*belonged to take\./),
    });
  });

  it('fails if it ends before its fault has happened, unless that is optional', async () => {
    const endingEarly = async (withinMs: number): Promise<Verdict> =>
      (await meddling((cluster) => Promise.race([cluster.drop({ nth: 99, withinMs }), cluster.sleep(1)])))
        .verdict;
    expect(await endingEarly(10_000)).toMatchObject({ property: 'check' });
    expect(await endingEarly(Infinity)).toEqual(PASS);
  });
});
