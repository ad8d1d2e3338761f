import type { Host, NodeId } from '@lockstep/api';
import { expect, test, vi } from 'vitest';
import { disk, simulate, uniformDelay, type Condition, type SimulationOptions } from '../src/index.ts';
import { failureOf, isolateTests } from './failure-of.ts';

isolateTests();

/** n1 sends its whole log to the others with each append. With `resends`, it also does so every 200 ms. */
function replica(resends: boolean) {
  return async (host: Host, servers: readonly NodeId[]) => {
    let log = (await host.disk.read<string[]>('log')) ?? [];
    const service = { copy: (copy: string[]) => void (log = copy.length > log.length ? copy : log) };
    host.serve(service);
    const send = async () => {
      const durable = log;
      await host.disk.write({ log: durable });
      await Promise.allSettled(servers.slice(1).map((id) => host.peer<typeof service>(id).copy(durable)));
    };
    const resend = () => host.clock.after(200, () => (resend(), void send()));
    if (resends && host.id === 'n1') resend();
    return {
      append: (entry: string) => ((log = [...log, entry]), send()),
      ping: () => host.peer<typeof service>('n2').copy([]),
      inspect: () => log,
    };
  };
}

type Server = Awaited<ReturnType<ReturnType<typeof replica>>>;
type Options = SimulationOptions<Server, never>;
type Script = Options['script'];

const isEqual: Condition<Server> = ({ servers }) =>
  new Set(servers.map((one) => one.inspect().join())).size === 1;
const until = { 'all logs are equal': isEqual };
const [lazy, eager] = [replica(false), replica(true)];

function run(server: Options['server'], script: Script, more: Partial<Options> = {}) {
  return simulate({ server, script, seeds: 3, shrink: false, ...more });
}

/** n3 misses an entry. */
const lag: Script = async (c) => {
  c.partition('n3');
  await c.server('n1').append('a');
};

test('it fails a system that repairs a replica only on the next request, which a last request hides', async () => {
  await run(lazy, async (c) => {
    await lag(c);
    c.heal();
    await c.server('n1').append('last');
    await c.until('all logs are equal', isEqual);
  });
  const script: Script = (c) => lag(c).then(() => c.quiet({ until }));
  expect(await failureOf(run(lazy, script))).toMatchObject({ property: 'all logs are equal' });
  await run(eager, script);
});

test('the report has the condition that was left undone, its line, and what each server last did', async () => {
  const script: Script = async (c) => {
    await lag(c);
    const conditions = {
      'n1 has the entry': ({ server }) => server('n1')?.inspect().length === 1,
    } satisfies Options['invariants'];
    // The script can't catch the failure.
    await c.quiet({ until: { ...conditions, ...until }, without: ['n2'], withinMs: 3000 }).catch(() => 0);
  };
  const { message } = await failureOf(run(lazy, script, { servers: 5, shrink: true }));
  expect(message).toContain(`After 3 s without faults or requests, "all logs are equal" still doesn't hold.`);
  expect(message.match(/n\d(?='s last action)/g)?.sort()).toEqual(['n1', 'n3', 'n4', 'n5']);
  expect(message).toMatch(/quiet\.test\.ts:\d+[^]*n3: \[\]/);
});

test.each([true, 'harsh'] as const)('it waits for the random faults: %s', async (faults) => {
  const script: Script = async (c) => {
    let isHealed = false;
    void c.healed().then(() => (isHealed = true));
    await c.repeat(c.draw.pick([300, 5000]), async () => {
      await c
        .server('n1')
        .append(c.token())
        .catch(() => 0);
      await c.sleep(100);
    });
    await c.quiet({ until });
    expect(isHealed).toBe(true);
  };
  await run(eager, script, { faults, seeds: 15 });
});

test('the conditions get only the nodes that take part, and a later period brings the others back', async () => {
  await run(
    eager,
    async (c) => {
      await lag(c);
      c.crash('n2', 'n4');
      const isThree: Condition<Server> = ({ servers, server }) => servers.length === 3 && !server('n3');
      await c.quiet({ until: { ...until, isThree }, without: ['n3', 'n4'] });
      await c.sleep(1000);
      expect([await c.server('n3').inspect(), c.isUp('n2'), c.isUp('n4')]).toEqual([[], true, false]);
      await c.quiet({ until });
      expect(await c.server('n4').inspect()).toEqual(['a']);
    },
    { servers: 5 },
  );
});

test("it ends the script's faults, and keeps the test's own network and disks", async () => {
  const usual = { network: uniformDelay(30, 30), disk: disk({ writeMs: [7, 7] }) };
  const script: Script = async (c) => {
    c.pause('n2');
    c.slowDisk('n1');
    c.bendClock('n3', { skewMs: 5, rate: 2 });
    await c.quiet({ until });
    const fromMs = c.now;
    await c.server('n1').append('a');
    c.invariant(`an append takes ${Math.round(c.now - fromMs)} ms`, () => false);
  };
  const { property, message } = await failureOf(run(lazy, script, usual));
  expect(property).toBe('an append takes 67 ms');
  expect(message).toContain('its clock is bent by { skewMs: 5, rate: 1 }');
});

const ask = (c: Parameters<Script>[0]) => c.server('n1').ping();

test.each<[string, Script]>([
  ['needs a condition', (c) => c.quiet(undefined as never)],
  ['needs a condition', (c) => c.quiet({ until: {} })],
  ['needs a condition', (c) => c.quiet({ until: isEqual as never })],
  ['needs a name, and then a function', (c) => c.quiet({ until: { x: true as never } })],
  ['must return true or false', (c) => c.quiet({ until: { x: async () => true } as never })],
  ["list of n1, n2, n3 in without, not 'n3'", (c) => c.quiet({ until, without: 'n3' as never })],
  ['list of n1, n2, n3 in without', (c) => c.quiet({ until, without: ['n9'] })],
  ['positive number in withinMs', (c) => c.quiet({ until, withinMs: NaN })],
  ['without examining a node', (c) => c.quiet({ until: { x: () => true } })],
  [
    'without examining a node',
    (c) => c.quiet({ until: { x: (n) => n.servers.every(Boolean) }, without: c.servers }),
  ],
  ['without examining a node', (c) => c.quiet({ until: { x: (n) => !n.server('n3') }, without: ['n3'] })],
  [
    'down or left out: n3',
    (c) => c.quiet({ until: { x: (n) => (n.server('n3') as Server).inspect().length > 0 }, without: ['n3'] }),
  ],
  ["can't call n1 through cluster", (c) => c.quiet({ until: { x: () => Boolean(ask(c)) } })],
  ['ended before quiet() did', async (c) => void c.quiet({ until })],
  ['quiet() is already running', (c) => (void c.quiet({ until }), c.quiet({ until }))],
  ['called ping() on n1 during quiet()', (c) => (void c.quiet({ until }), ask(c).catch(() => 0))],
  ['caused a fault', (c) => Promise.all([c.quiet({ until }), c.sleep(1).then(() => c.crash('n3'))])],
  ['ping() on n1 was still running', (c) => (void ask(c), c.quiet({ until }))],
  ['repeat() was still running', (c) => (void c.repeat(100, () => c.sleep(7)), c.quiet({ until }))],
])('a slip fails with "%s"', async (text, script) => {
  expect((await failureOf(run(eager, script))).message.split('\n\n')[0]).toContain(text);
});

test('a missing await fails with random faults too, although the run goes on', async () => {
  const failure = await failureOf(run(eager, async (c) => void c.quiet({ until }), { faults: true }));
  expect(failure.message).toContain('ended before quiet() did');
});

test('a test can intend an unfinished call and a condition on its own variables', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  const script: Script = async (c) => {
    let isDone = false;
    void ask(c).then(() => (isDone = true));
    await c.quiet({ until: { done: () => isDone }, within: 5 } as never);
  };
  await run(eager, script, { intended: ['no await before quiet', 'no node for done'] });
  expect(warn.mock.calls.map(([text]) => text)).toEqual([expect.stringContaining('unknown option in quiet')]);
  warn.mockRestore();
});
