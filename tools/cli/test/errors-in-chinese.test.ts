/* The errors that the simulator gives to code under test are English for the code, and translated for a report. */
import type { Host } from '@lockstep/api';
import { withPhrase } from '@lockstep/sentences';
import { readMessage } from '@lockstep/test-harness/trace';
import { describe, expect, it } from 'vitest';
import { phraseSchema } from '../../../test-harness/simulator/src/failure/phrase-schema.ts';
import { runSimulation } from '../../../test-harness/simulator/src/node/index.ts';
import { describeRpc } from '../../../test-harness/simulator/src/trace/rpc.ts';
import { toyRun } from '../../../test-harness/simulator/test/world/toy.ts';
import { translate } from '../src/language/translate.ts';
import { lockstep, makeFolder } from './run-cli.ts';

type Act = (host: Host) => unknown;

const SERVICE = {
  map: () => new Map(),
  throws: () => {
    throw new Error('mine');
  },
  hangs: () => new Promise(() => undefined),
};

const call =
  (node: string, method: string, args: unknown = {}, timeoutMs = 100): Act =>
  (host) =>
    host.peer<Record<string, (args: unknown) => void>>(node)[method]?.(args, { timeoutMs });

const write =
  (value: unknown): Act =>
  (host) =>
    host.disk.write({ a: value as number });

/** Runs `act` on n1, which crashes if it fails. Only n2 serves. */
function run(act: Act, record = false): ReturnType<typeof runSimulation> {
  const program = (host: Host): Record<string, never> => {
    const forward = (hops: number): unknown =>
      call('n2', hops > 0 ? 'forward' : 'throws', hops - 1, 5000)(host);
    if (host.id === 'n2') host.serve({ ...SERVICE, forward });
    if (host.id === 'n1') host.clock.after(1, () => void (async () => await act(host))());
    return {};
  };
  return runSimulation(toyRun(program, (world) => world.sleep(6000), { options: { record } }));
}

/** Returns the crash that `act` causes, in both languages. */
async function crashOf(act: Act): Promise<{ english: string; chinese: string }> {
  const { verdict } = await run(act);
  if (verdict.status !== 'fail') throw new Error('n1 did not crash');
  const { message, phrase } = verdict;
  return { english: message, chinese: translate(withPhrase(message, phrase), 'zh-CN') };
}

const cyclic: unknown[] = [];
cyclic.push(cyclic);

const ONLY_PLAIN = 'only plain data can be sent or stored';

describe('an error of the simulator', () => {
  it.each<[english: string, chinese: string, act: Act]>([
    ['there is no node "n7"', '节点 "n7" 不存在', call('n7', 'map')],
    [
      'timeoutMs must be a positive number, not -1',
      'timeoutMs 必须是正数，不能是 -1',
      call('n2', 'map', {}, -1),
    ],
    ['n3 does not serve yet', 'n3 还没有调用 serve() 提供服务', call('n3', 'map')],
    ['n2 serves no method "exec"', 'n2 没有提供 "exec" 方法', call('n2', 'exec')],
    ['no reply to hangs from n2', '没有收到 n2 对 hangs 的回复', call('n2', 'hangs')],
    [
      'the handler of throws on n2 threw Error: mine',
      'n2 上 throws 的处理函数抛出了 Error: mine',
      call('n2', 'throws'),
    ],
    [`map: the result is an instance of Map; ${ONLY_PLAIN}`, 'map：返回值是 Map 的实例', call('n2', 'map')],
    [`map: the argument.f is a function; ${ONLY_PLAIN}`, '参数中的 .f 是函数', call('n2', 'map', { f: run })],
    [`the batch.a is a symbol; ${ONLY_PLAIN}`, '写入的数据中的 .a 是 symbol', write(Symbol('a'))],
    [`the batch.a is an iterator (call its toArray); ${ONLY_PLAIN}`, '是迭代器', write([].values())],
    [`the batch.a is an instance of a class; ${ONLY_PLAIN}`, '是类的实例', write(Object.create({ a: 1 }))],
    ['is nested deeper than 64 levels, or cyclic', '嵌套超过了 64 层', write(cyclic)],
    [
      '100 times as large, with over 1000000 fields and items',
      '增大到 100 倍以上',
      write(Object.assign([], { length: 2e6 })),
    ],
    [
      'after() wants a number of milliseconds',
      'after() 的毫秒数必须是数字',
      (host) => host.clock.after(NaN, () => undefined),
    ],
  ])('says "%s" in Chinese too', async (english, chinese, act) => {
    expect(await crashOf(act)).toEqual({
      english: expect.stringContaining(english) as unknown,
      chinese: expect.stringContaining(chinese) as unknown,
    });
  });

  it('shows the message that the code has put in its place', async () => {
    const { chinese } = await crashOf(async (host) => {
      try {
        await call('n7', 'map')(host);
      } catch (error) {
        throw Object.assign(error as Error, { message: 'my own words' });
      }
    });
    expect(chinese).toContain('RpcError: my own words');
  });

  it("is translated in the trace's reply", async () => {
    const { trace = [] } = await run(call('n2', 'exec'), true);
    const replies = trace.flatMap((event) => readMessage(event) ?? []).filter(({ isReply }) => isReply);
    expect(replies[0]?.body).toBe('n2 serves no method "exec"');
    expect(replies.map((reply) => translate(describeRpc(reply), 'zh-CN'))).toContain(
      'exec 回复错误 unknown-method：n2 没有提供 "exec" 方法',
    );
  });

  it('fits into a failure file after many handlers have passed it on', async () => {
    const { trace = [] } = await run(call('n2', 'forward', 8, 5000), true);
    const failed = trace.filter(
      (event) => event.kind === 'deliver' && readMessage(event)?.reason !== undefined,
    );
    expect(failed).toHaveLength(10);
    expect(failed.filter(({ phrase }) => !phraseSchema.safeParse(phrase).success)).toEqual([]);
  });
});

it("says that the bundler's English is about a syntax error", async () => {
  const cwd = makeFolder({ 'raft.ts': 'const b = (;\n' });
  const { err } = await lockstep(['test', 'raft', '--impl', '.', '--lang', 'zh-CN'], { cwd });
  expect(err).toContain('raft.ts:1：语法错误：Unexpected ";"');
});
