/* oxlint-disable no-restricted-properties -- these tests are about Math.random */
import { AsyncLocalStorage } from 'node:async_hooks';
import nodeCrypto from 'node:crypto';
import { mock } from 'node:test';
import * as promises from 'node:timers/promises';
import { promisify } from 'node:util';
import { runInThisContext } from 'node:vm';
import { expect, test, vi } from 'vitest';
import { loadLibrary, simulate } from '../src/index.ts';
import { failureOf, isolateTests } from './failure-of.ts';

isolateTests();

const QUICK = { servers: 1, seeds: 1, shrink: false };
const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
const from = <Value>(library: string, code: string): Value =>
  runInThisContext(code, { filename: `/app/node_modules/${library}/index.js` });

async function onNode(run: () => unknown, seed = 1): Promise<unknown> {
  let result: unknown;
  await simulate({
    ...QUICK,
    seed,
    server: () => ({ run }),
    script: async (c) => (result = await c.server('n1').run()),
  });
  return result;
}

const PROGRAMS: Record<string, (log: (...values: unknown[]) => void) => unknown> = {
  'odd delays count as 1 ms'(log) {
    for (const ms of [1.9, 1, 0, undefined, '1']) setTimeout(log, ms as number, ms);
    return sleep(1);
  },
  async 'immediates run in order, after microtasks and before timers'(log) {
    await sleep(1);
    setTimeout(log, 3, 'timer');
    setImmediate(() => (log(1), process.nextTick(log, 'tick')));
    clearImmediate(setImmediate(log, 'cleared'));
    setImmediate(log, 2, 3);
    queueMicrotask(() => log('microtask'));
    await sleep(3);
  },
  async 'refresh postpones a timer, and revives it unless it was cleared'(log) {
    const timers = ['a', 'b', 'c'].map((name) => setTimeout(log, 2, name));
    timers[0]?.refresh();
    await sleep(2);
    clearTimeout(timers[1]);
    for (const timer of timers) timer.refresh();
    await sleep(2);
  },
  'a timer is cleared by its number or disposed of, and fires after unref'(log) {
    clearTimeout(Number(setTimeout(log, 1, 'number')));
    clearInterval(String(setTimeout(log, 1, 'string')));
    clearTimeout(undefined);
    setTimeout(log, 1, 'disposed')[Symbol.dispose]();
    const timer = setTimeout(log, 1, 'fired');
    log(
      timer.hasRef(),
      timer.unref().hasRef(),
      timer.ref().hasRef(),
      Number(timer) === Number(timer.unref()),
    );
    return sleep(1);
  },
  async 'an interval keeps its context, and can clear itself'(log) {
    const storage = new AsyncLocalStorage();
    let count = 0;
    function tick(this: NodeJS.Timeout): void {
      log(storage.getStore());
      if (++count === 3) clearInterval(this);
    }
    storage.run('context', () => setInterval(tick, 1));
    for (let round = 0; round < 6; round++) await sleep(2);
    storage.disable();
  },
  async 'promises resolve with their values, or abort'(log) {
    const failed = (error: NodeJS.ErrnoException) => log(error.name, error.code, String(error.cause));
    log(
      await promises.setTimeout(1, 'a'),
      await promises.setImmediate('b'),
      await promisify(setTimeout)(1, 'c'),
    );
    await promises.scheduler.wait(1).then(() => promises.scheduler.yield());
    await promises.setTimeout(1e5, 0, { signal: AbortSignal.timeout(1) }).catch(failed);
    await promises.setImmediate(0, { signal: AbortSignal.abort('early') }).catch(failed);
    const controller = new AbortController();
    const ticks = promises.setInterval(1, 'tick', controller)[Symbol.asyncIterator]();
    log(await ticks.next(), await ticks.next());
    controller.abort('late');
    await ticks.next().catch(failed);
  },
  'dates are ordinary dates'(log) {
    class Deadline extends Date {}
    log(
      typeof Date(),
      new Date().constructor === Date,
      new Deadline() instanceof Deadline,
      Number(new Date(5)),
    );
  },
  async 'random functions keep to their ranges'(log) {
    log(Array.from(nodeCrypto.randomFillSync(new Uint32Array(5).subarray(1), 1, 2), Boolean));
    log(nodeCrypto.randomInt(7, 8), await promisify(nodeCrypto.randomInt)(1));
    log(Buffer.isBuffer(await promisify(nodeCrypto.randomBytes)(3)));
    expect(() => nodeCrypto.randomInt(0)).toThrow(RangeError);
    expect(() => nodeCrypto.randomFillSync(Buffer.from('a'), 0, 2)).toThrow(RangeError);
  },
};

test.each(Object.entries(PROGRAMS))('as in real Node, %s', async (_, program) => {
  const run = async () => {
    const lines: unknown[] = [];
    await program((...values) => void lines.push(values));
    return lines;
  };
  expect(await onNode(run)).toEqual(await run());
});

test.each<() => unknown>([
  () => Math.random(),
  () => crypto.randomUUID(),
  () => nodeCrypto.getRandomValues(new Uint8Array(8)),
  () => nodeCrypto.randomBytes(8).toString('hex'),
  () => nodeCrypto.randomInt(1e14),
])('the seed decides random value %#', async (draw) => {
  const first = await onNode(draw);
  expect(await onNode(draw)).toEqual(first);
  expect(await onNode(draw, 2)).not.toEqual(first);
});

test("a crash ends a node's timers and resets its uptime, and the date goes on", async () => {
  let ticks = 0;
  const read = () => {
    const dates = [Date.now(), Number(new Date()), performance.timeOrigin + performance.now()];
    const uptimes = [
      performance.now() / 1e3,
      process.uptime(),
      process.hrtime()[0],
      Number(process.hrtime.bigint()) / 1e9,
    ];
    return [...dates.map((ms) => (ms - Date.UTC(2026, 0)) / 1e3), ...uptimes].map(Math.floor);
  };
  await simulate({
    ...QUICK,
    server: () => ({ read, start: () => void setInterval(() => ticks++, 1000) }),
    async script(cluster) {
      ticks = 0;
      await cluster.server('n1').start();
      await cluster.sleep(3500);
      cluster.crash('n1');
      cluster.restart('n1');
      await cluster.sleep(2100);
      expect([ticks, await cluster.server('n1').read()]).toEqual([3, [5, 5, 5, 2, 2, 2, 2]]);
    },
  });
});

test("nodes' dates differ by 1 to 100 ms, in an order that the seed decides", async () => {
  const orders = new Set<string>();
  await simulate({
    servers: 2,
    clients: 1,
    seeds: 40,
    server: () => ({ date: Date.now() }),
    client: () => ({ date: Date.now() }),
    invariants: {
      'close, but distinct'({ servers, clients }) {
        const dates = [...servers, ...clients].map(({ date }) => date);
        if (dates.length === 3)
          orders.add(dates.map((date) => dates.filter((other) => other < date).length).join());
        return new Set(dates).size === dates.length && Math.max(...dates) - Math.min(...dates) <= 100;
      },
    },
    script: (cluster) => cluster.sleep(1),
  });
  expect(orders.size).toBe(6);
});

test("conditions and reports read each node's own date", async () => {
  const running = simulate({
    ...QUICK,
    servers: 2,
    server: () => Object.freeze({ inspect: () => new Date().getUTCHours() }),
    invariants: { 'same hour': ({ servers }) => new Set(servers.map((one) => one.inspect())).size === 1 },
    script: (cluster) => (cluster.bendClock('n2', { skewMs: 7_200_000 }), cluster.server('n1').inspect()),
  });
  await expect(running).rejects.toThrow(/"same hour" doesn't hold[^]*n1: 0\nn2: 2\n/);
});

test("Temporal.Now reads a node's own date, and the script can't use it", async () => {
  const now = runInThisContext('Temporal.Now');
  const read = () => ({
    isSame: now.instant().epochMilliseconds === Date.now(),
    inTokyo: now.zonedDateTimeISO('Asia/Tokyo').hour - new Date().getUTCHours(),
    years: [now.plainDateISO('UTC'), now.plainDateTimeISO('UTC')].map(
      ({ year }) => year - new Date().getUTCFullYear(),
    ),
    hours: now.plainTimeISO('UTC').hour - new Date().getUTCHours(),
  });
  const toy = { ...QUICK, server: () => ({ read }) };
  await simulate({
    ...toy,
    script: async (cluster) =>
      expect(await cluster.server('n1').read()).toEqual({
        isSame: true,
        inTokyo: 9,
        years: [0, 0],
        hours: 0,
      }),
  });
  await expect(simulate({ ...toy, script: () => now.instant() })).rejects.toThrow(
    /Temporal\.Now\.instant\(\) isn't simulated/,
  );
});

test('the script and conditions have no clock, and a condition draws nothing', async () => {
  const toy = { ...QUICK, server: () => ({ draw: () => Math.random() }) };
  await expect(
    simulate({
      ...toy,
      script: (c) =>
        c
          .server('n1')
          .draw()
          .then(() => sleep(1)),
    }),
  ).rejects.toThrow("In the script, setTimeout() isn't simulated. Use cluster.sleep()");
  await expect(
    simulate({ ...toy, invariants: { late: () => Date.now() > 0 }, script: (c) => c.sleep(1) }),
  ).rejects.toThrow(/Use cluster.now.*top-level method/);
  await expect(
    simulate({ ...toy, script: (c) => c.until('luck', (all) => all.server('n1')?.draw() !== 2) }),
  ).rejects.toThrow('must not change');
});

test("a library's saved global is simulated only on a node, and the test runner's calls stay real", async () => {
  const saved = await loadLibrary(() => from<() => number>('clock', '((now) => () => now())(Date.now)'));
  const before = Date.now();
  expect(await onNode(saved)).toBe(await onNode(() => Date.now()));
  expect(saved()).toBeGreaterThanOrEqual(before);
  expect(await onNode(from('jest-circus', `() => Date.now() >= ${before}`))).toBe(true);
});

test('a loop that waits for the clock fails, but as many reads in several events pass', async () => {
  const poll = (reads: number): void => {
    const start = Date.now();
    while (reads > 0 && Date.now() === start) reads--;
  };
  await expect(onNode(() => poll(200_000))).rejects.toThrow(/wait with a timer\.\nat poll/);
  await expect(onNode(() => (poll(51_000), sleep(1).then(() => poll(51_000))))).resolves.toBeUndefined();
});

test.each([
  ['vitest', () => vi.useFakeTimers(), () => vi.useRealTimers()],
  ['node:test', () => mock.timers.enable(), () => mock.timers.reset()],
])('the fake timers of %s are refused', async (_, enable, disable) => {
  enable();
  const running = onNode(() => 1);
  disable();
  await expect(running).rejects.toThrow('Turn the fake timers off');
});

test('loadLibrary says how and when to call it', async () => {
  await expect(loadLibrary(import('node:os') as never)).rejects.toThrow('Pass a function');
  await expect(onNode(() => loadLibrary(() => 1))).rejects.toThrow('before simulate()');
});

test("a report shows a library's line", async () => {
  const { message } = await failureOf(
    onNode(from('lock', '() => new Promise(() => setTimeout(() => null.x))')),
  );
  expect(message).toContain('node_modules/lock/index.js:1');
});

test("a refused call isn't shrunk", async () => {
  const runsWith = async (shrink: boolean): Promise<number> => {
    let runs = 0;
    await failureOf(
      simulate({
        shrink,
        faults: 'harsh',
        server: () => ({}),
        script: (c) => (runs++, c.healed().then(() => Date.now())),
      }),
    );
    return runs;
  };
  expect(await runsWith(true)).toBe(await runsWith(false));
});
