import { describe, expect, it } from 'vitest';
import { logsOf, logsOfBody, runOne } from '../run/echo.ts';
import { WALK } from './walk.ts';

const CODE = `import * as api from '@lockstep/api';
${WALK}
const contexts: unknown[] = [];
const abortEvent = (): unknown => {
  const controller = new AbortController();
  let seen: unknown;
  controller.signal.onabort = (event) => (seen = event);
  controller.abort();
  return seen;
};
const instances = (host: any): unknown[] => [
  new AbortController(), new TextEncoder(), new TextDecoder(), new Date(), new Map(), new Proxy({}, {}), /a/,
  [].values(), new Map().entries(), 'a'.matchAll(/a/g), function* () {}, async function* () {}, async () => 1,
  host.clock.after(1, () => {}), host.clock.sleep(1), host.scope('below'), host.peer('n2'), host.peer('n2').ask,
  setTimeout(() => {}, 1), structuredClone({ a: [new Uint8Array(1)] }),
  AbortSignal.timeout(1), AbortSignal.any([AbortSignal.abort()]), new EventTarget(), new CustomEvent('a'), abortEvent(),
  [].values().map(String), Iterator.from({ next: () => ({}) } as any), Iterator.concat([]), new DisposableStack(),
  new AsyncDisposableStack(), Promise.withResolvers(), Array.fromAsync([]), JSON.rawJSON('1'),
  Object.groupBy([1], String), new ArrayBuffer(1, { maxByteLength: 2 }),
  (async function* () {})()[Symbol.asyncDispose](),
];
const errors = (host: any): unknown[] => [
  () => host.serve(null), () => host.clock.after('x'), () => host.random.integer(2, 1), () => null!.x,
  () => api.decode(new Uint8Array([255])), () => api.encode(() => 1), () => structuredClone(() => 1),
  () => new TextDecoder('x'), () => eval('1'), () => new Function(''), () => new (globalThis as any).Float64Array(1),
  () => atob('!'), () => (crypto as any).subtle, () => RegExp.$1, () => Uint8Array.fromHex('x'),
  () => new TextDecoder('utf-16le', { fatal: true }).decode(new Uint8Array(1)),
  () => { const all = new DisposableStack(); all.defer(() => null!.x); all.defer(() => null!.y); all.dispose(); },
  () => new Proxy({}, null as any), () => new Array(-1),
  () => { const c = new AbortController(); c.abort(); c.signal.throwIfAborted(); },
].map(caught);
const answers = (host: any): Promise<unknown[]> => Promise.all([
  () => host.peer('n1').ask({}), () => host.peer('n2').ask({}), () => host.peer('n2').nothing({}),
  () => host.peer('nobody').ask({}), () => host.peer('n2').ask(() => 1),
  () => host.peer('n2').ask({}, { timeoutMs: -1 }),
  () => host.disk.write({ a: 1 }), () => host.disk.read('a'), () => host.disk.write({ a: () => 1 }),
].map(settled));
export default (host: any) => {
  const ask = (_: unknown, context: unknown) => { contexts.push(context); return { bytes: new Uint8Array(1) }; };
  host.serve({ ask });
  host.clock.after(1, async () => {
    const given = { globalThis, host, api, contexts, instances: instances(host), errors: errors(host) };
    share(host, { ...given, answers: await answers(host) }, 600);
  });
  return {};
};`;

describe('something that two servers can both reach', () => {
  it("can't be modified by either", async () => {
    const row = await runOne(CODE);
    expect(row.verdict).toMatchObject({ status: 'pass' });
    expect(logsOf(row, 'n2')).toEqual(['found nothing']);
    expect(logsOf(row, 'n1')[0]).toEqual('found nothing');
  });

  it.each(Object.getOwnPropertyNames(Object.prototype).filter((name) => name !== '__proto__'))(
    'is not an undeclared variable named %s',
    async (name) => {
      const row = await runOne(`declare let ${name}: any;
        export default (host: any) => {
          host.clock.after(1, () => { try { if (host.id === 'n1') ${name} = 'seen'; } catch {} });
          host.clock.after(20, () => { host.log.info(String(${name} === 'seen')); });
          return {};
        };`);
      expect(logsOf(row, 'n2')).toEqual(['false']);
    },
  );

  it('is not the backtracking limit of a pattern, which changes once it is compiled', async () => {
    const logs = await logsOfBody(`
      const pattern = (name: string) => new RegExp('^(?:z|x(?:a|b|){3355435}(?!#' + name + '))');
      const tryIt = (name: string) => {
        try { return pattern(name).test('x'); } catch (error: any) { return error.name; }
      };
      for (let i = 0; i < 3; i++) pattern('often').test('z');
      console.log(tryIt('often') === tryIt('never before'));`);
    expect(logs).toEqual(['true']);
  });

  it("is not one of Node's buffers, whatever length an array claims to have", async () => {
    const logs = await logsOfBody(`
      const hi = () => new Uint8Array([104, 105]);
      const claims = (length: unknown) => Object.defineProperty(hi(), 'length', { value: length });
      const decode = (bytes: Uint8Array) => new TextDecoder().decode(bytes);
      console.log([decode(claims(8000)), decode(claims(1)), decode(claims(-5))].join());`);
    expect(logs).toEqual(['hi,hi,hi']);
  });
});

describe("a handler's reply", () => {
  it('is sent only once, however its promise behaves when awaited', async () => {
    const row = await runOne(`
      const answers = {
        own: () => Object.defineProperty(Promise.resolve('first'), 'then', {
          value: (give: any) => { give('second'); give('third'); },
        }),
        foreign: () => ({ then: (give: any) => { give('once'); give('twice'); } }),
        trap: () => new Proxy({}, { has() { throw new Error('looked at'); } }),
      };
      export default (host: any) => {
        host.serve(answers);
        const ask = (method: string) => host.peer('n2')[method]().catch(({ message }: Error) => message);
        if (host.id === 'n1') host.clock.after(1, async () => {
          for (const method of Object.keys(answers)) console.log(await ask(method));
        });
        return {};
      };`);
    expect(row.verdict).toMatchObject({ status: 'pass' });
    expect(logsOf(row).slice(0, 3)).toEqual([
      'first',
      'once',
      'the handler of trap on n2 threw Error: looked at',
    ]);
    const replies = (row.trace ?? []).filter(
      ({ kind, text }) => kind === 'deliver' && text.includes('reply'),
    );
    expect(replies.length).toBe(logsOf(row).length);
  });
});
