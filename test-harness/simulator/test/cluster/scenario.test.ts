import { describe, expect, it } from 'vitest';
import { BaseCluster, type Scenario } from '../../src/cluster/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import { Interrupted, takeDeclaredParts, testsOf } from '../../src/suite/index.ts';
import { toyRun, type ToyNode } from '../world/toy.ts';

class Cluster extends BaseCluster<ToyNode> {}

const test = testsOf<Cluster>('toy');

/** Runs a scenario in an own test, while n1 calls n2 every 50 ms. Returns `pass` or the failure's message. */
async function outcomeOf(body: (scenario: Scenario, cluster: Cluster) => Promise<void>): Promise<string> {
  test('it', (cluster) => body(cluster.beginScenario(), cluster));
  const parts = takeDeclaredParts();
  const run = toyRun(
    (host) => {
      host.serve({ take: () => 1 });
      const peer = host.peer<{ take(number: number): number }>('n2');
      const send = async (): Promise<void> => {
        for (;;) await Promise.all([host.clock.sleep(50), peer.take(1, { timeoutMs: 50 }).catch(() => 0)]);
      };
      if (host.id === 'n1') void send();
      return {};
    },
    () => Promise.resolve(),
    { lab: { parts, script: (world) => new Cluster(world as never) } },
  );
  const { verdict } = await runSimulation({ ...run, test: parts[0]?.tests[0]?.id ?? '' });
  return verdict.status === 'pass' ? 'pass' : verdict.message;
}

describe('a scenario', () => {
  it("goes on without a message that isn't sent, and leaves a later one alone", async () => {
    const outcome = await outcomeOf(async (scenario, cluster) => {
      cluster.crash('n1');
      await scenario.drop({ from: 'n1' });
      cluster.restart('n1');
      await cluster.next({ from: 'n2', withinMs: 40 });
      await scenario.end();
    });
    expect(outcome).toBe('pass');
  });

  it('restarts all machines before it waits for an operation', async () => {
    const events: string[] = [];
    const outcome = await outcomeOf(async (scenario, cluster) => {
      cluster.crash('n2');
      await scenario.run(async () => {
        while (!cluster.world.isUp('n2')) await cluster.sleep(1_000);
        events.push('returned');
      });
      events.push('gave up');
      await scenario.end();
      events.push('ended');
    });
    expect([outcome, events]).toEqual(['pass', ['gave up', 'returned', 'ended']]);
  });

  it('starts an operation only after those that it gave up on, and never after its end', async () => {
    const events: string[] = [];
    await outcomeOf(async (scenario, cluster) => {
      const slow = (name: string) => async (): Promise<void> => {
        events.push(`${name} starts`);
        await cluster.sleep(100);
        events.push(`${name} returns`);
      };
      await scenario.wait(scenario.start(slow('a')), 0);
      await scenario.wait(scenario.start(slow('b')), 0);
      void scenario.start(slow('c'));
      await cluster.sleep(150);
      await scenario.end();
    });
    expect(events).toEqual(['a starts', 'a returns', 'b starts', 'b returns']);
  });

  it.each([
    ['excuses a crashed client', new Interrupted('c1 crashed'), /^pass$/],
    ['reports any other error', new Error('wrong answer'), /wrong answer/],
  ])('%s', async (_, error, expected) => {
    const outcome = await outcomeOf(async (scenario, cluster) => {
      await scenario.run(() => cluster.sleep(10).then(() => Promise.reject(error)));
      await scenario.end();
      await cluster.sleep(10);
    });
    expect(outcome).toMatch(expected);
  });
});
