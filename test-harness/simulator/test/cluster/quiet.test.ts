import type { Host, NodeId } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { BaseCluster } from '../../src/cluster/index.ts';
import { describeFailure } from '../../src/failure/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import { takeDeclaredParts, testsOf, type PendingWork } from '../../src/suite/index.ts';
import { toyRun, type ToyNode } from '../world/toy.ts';

/** The nodes that have received n1's value. */
const informed = new Set<NodeId>();

class Cluster extends BaseCluster<ToyNode> {
  protected override readonly needsMajority = true;

  protected override undone(present: readonly NodeId[]): PendingWork | undefined {
    const behind = present.find((node) => node !== 'n1' && !informed.has(node));
    return behind === undefined ? undefined : { what: `${behind} lacks the value`, actors: ['n1', behind] };
  }
}

/** From 100 ms on, n1 sends a value to each other node, up to `attempts` times. */
function spread(attempts: number) {
  return (host: Host, servers: readonly NodeId[]): ToyNode => {
    host.serve({ take: () => void informed.add(host.id) });
    const send = async (to: NodeId): Promise<void> => {
      for (let i = 0; i < attempts && !informed.has(to); i++) {
        await host.clock.sleep(100);
        await host
          .peer<{ take(value: number): void }>(to)
          .take(7, { timeoutMs: 50 })
          .catch(() => 0);
      }
    };
    if (host.id === 'n1') for (const to of servers.slice(1)) void send(to);
    return {};
  };
}

async function run(attempts: number, script: (cluster: Cluster) => Promise<void>, isOwn = false) {
  informed.clear();
  if (isOwn) testsOf<Cluster>('toy')('it', script);
  const parts = takeDeclaredParts();
  const lab = { ...(isOwn && { parts }), script: (world: unknown) => new Cluster(world as never) };
  const options = toyRun(spread(attempts), script as never, { lab });
  return runSimulation({
    ...options,
    ...(isOwn && { test: parts[0]?.tests[0]?.id ?? '' }),
    record: true,
    inspect: true,
  });
}

async function afterOutage(cluster: Cluster): Promise<void> {
  cluster.crash('n2');
  await cluster.sleep(1000);
  await cluster.quiet();
}

describe('a quiet period', () => {
  it('ends as soon as the system has done its work', async () => {
    const { verdict, simulatedMs, quietPeriods } = await run(Infinity, afterOutage);
    expect([verdict.status, quietPeriods]).toEqual(['pass', 1]);
    expect(simulatedMs).toBeLessThan(1500);
  });

  it('fails a system that has given up, and says what is undone, by whom, and what they last did', async () => {
    const { verdict } = await run(2, afterOutage);
    expect(verdict).toMatchObject({
      kind: 'liveness',
      property: 'recovery',
      message: 'After 20 s without faults or requests, n2 lacks the value. One of n1, n2 should have acted.',
    });
    const report = JSON.stringify(verdict.status === 'fail' && describeFailure({ verdict }));
    expect(report).toMatch(/n1 sent take 7 to n2.*n1's last action.*n2 started. That was n2's last action/);
  });

  it.each<[string, (cluster: Cluster) => void]>([
    ['a pause', ({ world }) => world.pause('n2')],
    ['a partition', (cluster) => cluster.partition('n2')],
    ['a pending crash', ({ world }) => world.crashAfterEffects('n1', 1)],
  ])('first ends %s', async (_, fault) => {
    const { verdict } = await run(1, (cluster) => (fault(cluster), cluster.quiet()));
    expect(verdict.status).toBe('pass');
  });

  it('keeps an absent machine away, and demands nothing of it', async () => {
    const { verdict } = await run(Infinity, (cluster) => cluster.quiet({ without: ['n3'] }));
    expect([verdict.status, [...informed]]).toEqual(['pass', ['n2']]);
  });

  it('blames calls to an absent machine only if the caller has stopped calling the others', async () => {
    const reportOf = async (isCallingOthers: boolean): Promise<string> => {
      const { verdict } = await run(Infinity, async (cluster) => {
        cluster.world.network.disconnect('n3');
        // Without n2, n1 goes on calling it.
        if (isCallingOthers) cluster.crash('n2');
        const undone = (): PendingWork => {
          return { what: 'nothing is done', actors: ['n1'] };
        };
        await cluster.world.quiet({ without: ['n3'], withinMs: 2000, undone });
      });
      return JSON.stringify(verdict.status === 'fail' && describeFailure({ verdict }));
    };
    expect(await reportOf(false)).toContain('n1 called take on n3');
    expect(await reportOf(true)).not.toContain('n1 called take on n3');
  });

  const disturbed = async (cluster: Cluster): Promise<void> => {
    void cluster.sleep(50).then(() => cluster.heal());
    await cluster.quiet();
  };

  it("doesn't count if another thread of the script acts meanwhile", async () => {
    const { verdict, quietPeriods } = await run(Infinity, disturbed);
    expect([verdict.status, quietPeriods]).toEqual(['pass', undefined]);
  });

  it('ends without a verdict if it may be interrupted', async () => {
    const script = async (cluster: Cluster): Promise<void> => {
      void cluster.sleep(50).then(() => cluster.heal());
      const undone = (): PendingWork => ({ what: 'nothing is done', actors: [] });
      await cluster.world.quiet({ without: [], withinMs: 1000, isInterruptible: true, undone });
    };
    const { verdict, quietPeriods } = await run(Infinity, script, true);
    expect([verdict.status, quietPeriods]).toEqual(['pass', undefined]);
  });

  it("fails an own test that doesn't await it", async () => {
    const script = (cluster: Cluster) => cluster.sleep(10).then(() => void cluster.quiet());
    const { verdict } = await run(Infinity, script, true);
    expect(verdict).toMatchObject({ message: expect.stringContaining('without waiting') });
  });

  it('fails an own test that acts at once, because it has no await', async () => {
    const script = async (cluster: Cluster): Promise<void> => {
      void cluster.quiet();
      cluster.heal();
      await cluster.sleep(1000);
    };
    const { verdict } = await run(Infinity, script, true);
    expect(verdict).toMatchObject({ message: expect.stringContaining('Is an `await` missing?') });
  });

  it('fails an own test that leaves no majority, and blames no server', async () => {
    const { verdict } = await run(Infinity, (cluster) => cluster.quiet({ without: ['n2', 'n3'] }), true);
    expect(verdict).toMatchObject({ message: expect.stringContaining('must leave a majority') });
  });

  it('fails an own test that allows no time, and blames no server', async () => {
    const { verdict } = await run(Infinity, (cluster) => cluster.quiet({ withinMs: -5 }), true);
    expect(verdict).toMatchObject({ message: expect.stringContaining('must be a positive number') });
  });

  it('fails an own test that acts meanwhile', async () => {
    const { verdict } = await run(Infinity, disturbed, true);
    expect(verdict).toMatchObject({ message: expect.stringContaining('during quiet()') });
  });
});
