import { describe, expect, it } from 'vitest';
import { BaseCluster } from '../../src/cluster/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import { expect as check, declaresTests, takeDeclaredParts, testsOf } from '../../src/suite/index.ts';
import { toyRun, type ToyNode } from './toy.ts';

class Cluster extends BaseCluster<ToyNode> {}

type Body = (cluster: Cluster) => Promise<unknown>;

const test = testsOf<Cluster>('toy');

/** Runs a script while n1 calls n2 every 5 ms. Returns `pass` or the failure's message. */
async function outcomeOf(body: Body, points?: number): Promise<string> {
  test('it', points === undefined ? {} : { points }, body as () => Promise<void>);
  const parts = takeDeclaredParts();
  const run = toyRun(
    (host) => {
      host.serve({ take: () => 1 });
      const peer = host.peer<{ take(number: number): number }>('n2');
      const send = async (): Promise<void> => {
        for (;;) await Promise.all([host.clock.sleep(5), peer.take(1, { timeoutMs: 50 }).catch(() => 0)]);
      };
      if (host.id === 'n1') void send();
      return {};
    },
    () => Promise.resolve(),
    { lab: { parts, script: (world) => new Cluster(world as never) } },
  );
  const testFrames = (error: unknown) => ({
    stack: (error as Error).stack?.match(/own-test\.test\.ts:\d+:\d+/)?.[0] ?? '',
    isThrower: true,
  });
  const { verdict } = await runSimulation({ ...run, test: parts[0]?.tests[0]?.id ?? '', testFrames });
  return verdict.status === 'pass' ? 'pass' : verdict.message;
}

const expecting = check as (value: unknown) => ReturnType<typeof check<unknown>>;

async function checkLater(cluster: Cluster): Promise<void> {
  await cluster.sleep(500);
  check(1).toBe(1);
}

/** The script first lets some time pass, and does so again at its end. */
const amid =
  (mistake: (cluster: Cluster) => unknown): Body =>
  async (cluster) => {
    await cluster.sleep(1);
    await mistake(cluster);
    await cluster.sleep(20);
  };

const swallowed = (): void => {
  try {
    check(1).toBe(2);
  } catch {
    // The test goes on.
  }
};

const MISTAKES: readonly (readonly [string, Body, string])[] = [
  ['a check without a matcher', amid(() => check(false)), 'checks nothing'],
  ['a matcher that is not called', amid(() => void check(1).not), 'checks nothing'],
  ['a failed check that it catches', amid(swallowed), 'expected 2, but got 1'],
  ['a check in a helper that it does not await', amid((one) => void checkLater(one)), 'only after the test'],
  ['a last operation that it does not await', async (one) => void one.sleep(5), 'without waiting'],
  ['an empty script', async () => undefined, 'before any time had passed'],
  ['only a crash', async (one) => one.crash('n1'), 'before any time had passed'],
  ['not.toContain on nothing', amid(() => expecting(undefined).not.toContain('a')), "can't look for"],
  ['not.toContain on a Set', amid(() => expecting(new Set(['a'])).not.toContain('a')), "can't look for"],
  ['not.toBeLessThan on nothing', amid(() => check(undefined).not.toBeLessThan(1)), "can't order"],
  ['a limit that is NaN', amid(() => check(1).not.toBeGreaterThan(NaN)), "can't order"],
  ['a promise as the expected value', amid((one) => expecting(1).not.toBe(one.sleep(1))), '`await` missing'],
  ['a function as the value', amid(() => expecting(swallowed).not.toBe('n1')), 'a call missing'],
  ['two different errors', amid(() => check(new Error('a')).toEqual(new Error('b'))), 'Error: b'],
  ['an endless drop', amid((one) => void one.drop({ reply: 'x', withinMs: Infinity })), "wasn't sent"],
  ['an endless hold', amid((one) => void one.hold({ to: 'n3', withinMs: Infinity })), "wasn't sent"],
  ['an endless crash', amid((one) => void one.crashSender({ to: 'n3', withinMs: Infinity })), "wasn't sent"],
  ['a mistyped field of a message', amid((one) => one.drop({ method: 'x' } as object)), 'has no "method"'],
  ['a mistyped node', amid((one) => one.partition('n9')), 'no node "n9"'],
  ['a partition with one side', amid((one) => one.partition('n1', 'n2', 'n3')), 'one side'],
  ['a repeat of nothing', amid((one) => one.repeat(100)), 'some functions'],
  ['a sleep without a time', amid((one) => one.sleep(undefined as never)), "can't sleep"],
  ['a test inside a test', amid(() => test('inner', () => Promise.resolve())), 'would never run'],
];

describe("a student's own test", () => {
  it.each(MISTAKES)('fails with %s', async (_, body, message) => {
    expect(await outcomeOf(body)).toContain(message);
  });

  it('fails if none of its checks runs', async () => {
    const body: Body = async (cluster) => {
      const expect = check;
      await cluster.sleep(1);
      for (const node of cluster.world.nodes.slice(9)) expect(node).toBe('n1');
    };
    expect(await outcomeOf(body)).toContain('before any expect() had run');
  });

  it('may leave a checking loop and an optional watch running', async () => {
    const watching = amid((cluster) => {
      void cluster.next({ to: 'n3', withinMs: Infinity });
      void cluster.repeat(1e9, async () => check(1).toBe(1));
    });
    expect(await outcomeOf(watching)).toBe('pass');
  });

  it('may drop a reply without naming its method', async () => {
    const dropping = amid(async (cluster) => check((await cluster.drop({ isReply: true })).from).toBe('n2'));
    expect(await outcomeOf(dropping)).toBe('pass');
  });

  it("can't have an unknown option or setting", () => {
    const strict = testsOf<Cluster, { snapshots?: boolean }>('toy', { snapshots: true });
    const settings = { snapshot: true } as object;
    expect(() => strict('it', { settings }, () => Promise.resolve())).toThrow('no setting "snapshot"');
    expect(() => test('it', { server: 5 } as object, () => Promise.resolve())).toThrow('no option "server"');
  });
});

it('a test with points keeps its verdict', async () => {
  const lax = amid((cluster) => {
    swallowed();
    expecting(undefined).not.toContain('a');
    void cluster.drop({ reply: 'x', withinMs: Infinity });
  });
  expect(await outcomeOf(lax, 1)).toBe('pass');
});

it('a file declares tests only if it calls `test`', () => {
  const sources = ["test('a', f);", "// test('a', f);", '/a/.test(text);', 'export const a = 1;'];
  expect(sources.map(declaresTests)).toEqual([true, false, false, false]);
});
