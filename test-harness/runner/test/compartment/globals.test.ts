import { describe, expect, it } from 'vitest';
import { wallClockOffsetMs } from '../../src/compartment/globals/date.ts';
import { refusalOf } from '../../src/solution/refusals.ts';
import { logsOf, logsOfBody, runOne } from '../run/echo.ts';

/** One decorator, written for the arguments of both experimental and standard decorators. */
const DECORATED = `const seen: string[] = [];
  function shown(_: any, key: any): any { seen.push(typeof key === 'object' ? key.kind + ' ' + key.name : key); }
  class Server { @shown start() {} }
  export default (host: any) => { host.log.info(seen.join()); return new Server(); };`;

describe('decorators', () => {
  it("are the standard ones, or TypeScript's experimental ones if the settings ask for them", async () => {
    expect(logsOf(await runOne(DECORATED))[0]).toBe('method start');
    const settings = (line: string): string =>
      `{ "compilerOptions": {\n${line}"experimentalDecorators": true\n} }`;
    const run = (line: string) => runOne({ 'echo.ts': DECORATED, 'tsconfig.json': settings(line) });
    expect(logsOf(await run(''))[0]).toBe('start');
    expect(logsOf(await run('// '))[0]).toBe('method start');
  });
});

describe("a submission's globals", () => {
  it("give each server its own wall clock, and the first server the run's time", () => {
    const offsets = Array.from({ length: 64 }, (_, i) => wallClockOffsetMs(`n${i + 1}`));
    expect(new Set(offsets).size).toBe(64);
    expect([offsets[0], wallClockOffsetMs('controller')]).toEqual([0, 0]);
  });

  it.each(['g1', 'g2', 'g40'])('give each server of the group %s its own wall clock', (group) => {
    const offsets = ['a', 'b', 'c', 'd', 'e', 'f', 'g'].map((letter) => wallClockOffsetMs(group + letter));
    expect(new Set(offsets).size).toBe(7);
  });

  it("follow the node's clock", async () => {
    const logs = await logsOfBody(`
      const show = (...what: unknown[]) => console.log(...what);
      show(new Date().toISOString(), Date.now(), performance.now(), typeof Date());
      setTimeout((a: number, b: string) => show('once', a, b, performance.now()), 5, 1, 'x');
      const every = setInterval(() => {
        show('every', Date.now() - Date.UTC(2026, 0, 1));
        if (performance.now() > 8) clearInterval(every);
      }, 3);
      clearTimeout(setTimeout(() => show('never'), 1));
      clearInterval(undefined);
      setTimeout(() => show('zero is one', performance.now()), 0);
      queueMicrotask(() => show('micro', performance.now()));`);
    expect(logs).toEqual([
      '2026-01-01T00:00:00.000Z 1767225600000 0 string',
      'micro 0',
      'zero is one 1',
      'every 3',
      'once 1 x 5',
      'every 6',
      'every 9',
    ]);
  });

  it("use the node's random numbers, which are the same in each run", async () => {
    const code = `export default () => {
      console.log(Math.random(), crypto.randomUUID());
      console.log([Math.random(), Math.random()].every((x) => x >= 0 && x < 1), Math.max(1, 2));
      return {};
    };`;
    const [one, other] = [await runOne(code), await runOne(code)];
    expect(logsOf(other)).toEqual(logsOf(one));
    const [first, , afterCrash] = logsOf(one);
    expect(first).toMatch(/^0\.\d+ [0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/);
    expect(afterCrash).not.toBe(first);
    expect(logsOf(one, 'n2')[0]).not.toBe(first);
  });

  it.each(['Math["ran" + "dom"]()', '(Math.valueOf() as Math).random()', '(({ random }) => random())(Math)'])(
    "use the node's random numbers through %s",
    async (draw) => {
      const [drawn] = await logsOfBody(`console.log(Math.abs(${draw}));`);
      expect(drawn).toMatch(/^0\.\d+$/);
    },
  );

  it('write to the timeline', async () => {
    const logs = await logsOfBody(`
      console.log('plain', { a: 1 });
      console.info('info');
      console.warn('careful');
      console.error(new Error('lost'));
      console.debug('detail');`);
    expect(logs).toEqual([
      'plain { a: 1 }',
      'info',
      'warn: careful',
      'warn: Error: lost (echo.ts:5:21)',
      'debug: detail',
    ]);
  });

  it("include all of the platform's console methods", async () => {
    const known = Object.getOwnPropertyNames(console).filter(
      (name) => /^[a-z]/.test(name) && name !== 'context',
    );
    const logs = await logsOfBody(`
      console.log(${JSON.stringify(known)}.filter((name) => typeof (console as any)[name] !== 'function'));
      console.assert(true, 'never'); console.assert(false, 'role is %s', 'leader'); console.assert(0);
      console.group('round'); console.count(); console.count(); console.groupEnd(); console.table([{ a: 1 }]);
      console.trace('here');
      console.time('vote'); setTimeout(() => console.timeEnd('vote'), 5);`);
    expect(logs).toEqual([
      '[]',
      'warn: Assertion failed: role is leader',
      'warn: Assertion failed',
      'round',
      '  default: 1',
      '  default: 2',
      '[{ a: 1 }]',
      'warn: Trace: here (echo.ts:5:15)',
      'vote: 5ms',
    ]);
  });

  it('copy whatever the platform copies', async () => {
    const logs = await logsOfBody(`
      const from: any = { m: new Map([[1, new Set([2])]]), d: new Date(5), r: /a/g, e: new RangeError('x'), n: [,] };
      from.own = from;
      const copy = structuredClone(from);
      console.log(copy.own === copy, copy.m !== from.m, copy.m, copy.d.getTime(), copy.r.flags, 0 in copy.n);
      console.log(copy.e instanceof RangeError, copy.e.message, structuredClone(new Uint16Array([1, 2]).subarray(1)));
      for (const no of [() => 1, Symbol('s'), new Proxy({}, {}), Promise.resolve()])
        try { structuredClone([no]); } catch (error) { console.log((error as Error).name); }`);
    expect(logs).toEqual([
      'true true Map { 1 => Set { 2 } } 5 g false',
      'true x Uint16Array [2]',
      ...Array<string>(4).fill('DataCloneError'),
    ]);
  });

  it('copy fields that have the names of inherited ones, and the extra fields of an array', async () => {
    const logs = await logsOfBody(`
      const copy = structuredClone(JSON.parse('{"__proto__": {"a": 1}, "constructor": 2, "hasOwnProperty": 3}'));
      console.log(Object.keys(copy).join(), Object.getPrototypeOf(copy) === Object.prototype);
      const list = structuredClone(Object.defineProperty([1], 'map', { value: 2, enumerable: true }));
      console.log(list.length, list.map);`);
    expect(logs).toEqual(['__proto__,constructor,hasOwnProperty true', '1 2']);
  });

  it('copy plain data and text', async () => {
    const logs = await logsOfBody(`
      const from = { list: [1, { deep: new Uint8Array([1, 2]) }], none: undefined };
      const copy = structuredClone(from);
      from.list.push(3);
      console.log(copy, copy.list !== from.list);
      const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
      const marked = strict.decode(new Uint8Array([0xef, 0xbb, 0xbf, 65]));
      console.log(marked.length, strict.decode(new ArrayBuffer(2)).length);
      try { strict.decode(new Uint8Array([0xff])); } catch (error) { console.log(String(error)); }
      const bytes = new TextEncoder().encode('Zürich ✓');
      const decoder = new TextDecoder('utf-8');
      console.log(bytes.length, decoder.decode(bytes), decoder.decode(new Uint8Array([0xff])));
      console.log(new Uint16Array(2).length, new DataView(bytes.buffer).byteLength);`);
    expect(logs).toEqual([
      '{ list: [1, { deep: Uint8Array [1, 2] }], none: undefined } true',
      '2 2',
      'TypeError: the bytes are not valid UTF-8',
      '11 Zürich ✓ \ufffd',
      '2 11',
    ]);
  });

  it('compare strings by code units on every machine, and numerically on request', async () => {
    const logs = await logsOfBody(`
      console.log(['b', 'a', 'B', 'ä'].sort((a, b) => a.localeCompare(b)));
      const numeric = (a: string, b: string) => a.localeCompare(b, undefined, { numeric: true });
      console.log(['n10', 'n9', 'n2', 'n02b', 'n'].sort(numeric), numeric('n1', 'n01'));
      console.log(new TextDecoder('UTF-8').decode(new TextEncoder().encode('é')));`);
    expect(logs).toEqual(["['B', 'a', 'b', 'ä']", "['n', 'n2', 'n02b', 'n9', 'n10'] 0", 'é']);
  });

  it('abort, deterministically', async () => {
    const logs = await logsOfBody(`
      const controller = new AbortController();
      const { signal } = controller;
      const gone = () => console.log('gone');
      signal.addEventListener('abort', gone);
      signal.addEventListener('abort', () => console.log('aborted', signal.aborted, signal.reason));
      signal.removeEventListener('abort', gone);
      signal.throwIfAborted();
      controller.abort();
      controller.abort('again');
      try { signal.throwIfAborted(); } catch (error) { console.log((error as Error).name); }
      try { new (signal.constructor as any)(); } catch (error) { console.log((error as Error).message); }
      const withReason = new AbortController();
      withReason.abort('why');
      console.log(withReason.signal.reason);`);
    expect(logs).toEqual([
      'aborted true AbortError: This operation was aborted (echo.ts:9:18)',
      'AbortError',
      'an AbortSignal is made by an AbortController',
      'why',
    ]);
  });

  it("cancel the Host's calls with an AbortSignal", async () => {
    const logs = await logsOfBody(`
      const controller = new AbortController();
      setTimeout(() => controller.abort(), 20);
      host.peer('n1').anything({}, { signal: controller.signal, timeoutMs: 60 }).catch((error: any) => {
        console.log(error.code, performance.now() < 60);
      });`);
    expect(logs).toEqual(['unavailable true']);
  });

  it('refuse to evaluate strings as code, and explain why', async () => {
    const logs = await logsOfBody(`
      const sum = () => 2;
      console.log(sum instanceof Function, Function.prototype === Object.getPrototypeOf(sum));
      for (const make of [() => eval('1 + 1'), () => Function('return 2')(), () => new Function('return 2')()])
        try { console.log(make()); } catch (error) { console.log(String(error)); }`);
    const refused = (name: string): string => `EvalError: ${String(refusalOf(name))}`;
    expect(logs).toEqual(['true true', refused('eval'), refused('Function()'), refused('Function()')]);
  });

  it("are named in the error if they aren't plain data", async () => {
    const logs = await logsOfBody(`
      for (const value of [new Map(), new (class Account {})(), new Date(0)])
        try { host.disk.write({ value }); } catch (error) { console.log((error as Error).message); }`);
    const named = ['an instance of Map', 'an instance of Account', 'an instance of a class'];
    expect(logs).toEqual(
      named.map((name) => `the batch.value is ${name}; only plain data can be sent or stored`),
    );
  });

  it('never expose the bits of a NaN, which can differ between runs', async () => {
    const logs = await logsOfBody(`
      const view = new DataView(new ArrayBuffer(8));
      const negative = (x: number) => x * -1;
      const bits = (x: number) => {
        view.setFloat64(0, negative(x));
        const double = view.getBigUint64(0).toString(16);
        view.setFloat64(0, negative(x), true);
        const reversed = view.getBigUint64(0, true).toString(16);
        view.setFloat32(0, negative(x));
        const single = view.getUint32(0).toString(16);
        view.setFloat32(0, negative(x), true);
        return [double, reversed, single, view.getUint32(0, true).toString(16)].join(' ');
      };
      const seen = new Set<string>();
      const inputs = [NaN, 0 / 0, { x: NaN }.x, Number('x')];
      for (let i = 0; i < 40_000; i++) seen.add(bits(inputs[i % 4]));
      console.log([...seen].join());
      view.setFloat64(0.9, -1.5);
      console.log(view.getFloat64(0));
      view.setFloat32(4, 0.25, true);
      console.log(view.getFloat32(4, true));
      for (const offset of [-1, 1]) for (const value of [1, NaN])
        try { view.setFloat64(offset, value); } catch (error) { console.log((error as Error).name); }
      try { new Float64Array(1); } catch (error) { console.log((error as Error).message); }`);
    expect(logs).toEqual([
      '7ff8000000000000 7ff8000000000000 7fc00000 7fc00000',
      '-1.5',
      '0.25',
      ...Array<string>(4).fill('RangeError'),
      String(refusalOf('Float64Array')),
    ]);
  });

  it('are available both by name and through globalThis', async () => {
    const [same] = await logsOfBody(`
      const g = globalThis as any;
      console.log([g.Date === Date, g.Math === Math, g.console === console, g.setTimeout === setTimeout,
        g.crypto === crypto, g.globalThis === g, g.Map === Map, Object.isFrozen(g)].every(Boolean));`);
    expect(same).toBe('true');
  });

  it('leave no object that two boots could share', async () => {
    const [frozen] = await logsOfBody(`
      const own = (strings: TemplateStringsArray) => strings;
      const strings = own\`all calls of a function share this object\`;
      console.log(Object.isFrozen(strings), Object.isFrozen(strings.raw), Object.isFrozen(/x/g));`);
    expect(frozen).toBe('true true false');
  });

  it("don't get in the way of ordinary code", async () => {
    const logs = await logsOfBody(`
      const error: any = new Error();
      error.message = 'set'; error.name = 'Named'; error.toString = () => 'own';
      const typed: any = new TypeError('x'); typed.name = 'Mine'; typed.message = 'y';
      const counts: Record<string, number> = {};
      for (const word of ['constructor', 'valueOf', 'toString', 'hasOwnProperty', 'word']) counts[word] = 1;
      console.log(String(error), typed.name, typed.message, Object.keys(counts).length);
      class Moment extends Date { label() { return 'm' + this.getTime(); } }
      class Bag extends Map<string, number> { count = 1; }
      class Lost extends Error {
        override name = 'Lost';
        constructor(readonly where: string) { super('lost in ' + where); }
      }
      const bag = new Bag([['a', 1]]);
      console.log(new Moment(5).label(), new Moment() instanceof Date, bag.size, String(new Lost('x')));
      const named = { import(x: string) { return x; } };
      console.log('n1 --> n2', '<!-- x -->', "import('y')", named.import('z'), 'an import.');
      const caught = (() => { try { return (null as any).x; } catch { return 'caught'; } })();
      console.log([3, 1, 2].toSorted(), 2n ** 64n, [..."añ"].length, caught);
      async function* numbers() { yield 1; yield 2; }
      for await (const n of numbers()) console.log(n);`);
    expect(logs).toEqual([
      'own Mine y 5',
      'm5 true 1 Lost: lost in x',
      `n1 --> n2 <!-- x --> import('y') z an import.`,
      '[1, 2, 3] 18446744073709551616n 2 caught',
      '1',
      '2',
    ]);
  });

  it('let any object override an inherited property', async () => {
    const logs = await logsOfBody(`
      const make: Record<string, () => any> = {
        list: () => [1], map: () => new Map(), set: () => new Set(), date: () => new Date(),
        bytes: () => new Uint8Array(1),
        promise: () => Promise.resolve(), pattern: () => /x/, error: () => new RangeError('x'), object: () => ({}),
        'function': () => () => 1, generator: () => (function* () {})(), controller: () => new AbortController(),
        target: () => new EventTarget(), event: () => new CustomEvent('a'), stack: () => new DisposableStack(),
        helper: () => [].values().drop(1), exception: () => new DOMException(),
        heir: () => new (class extends Map {})(), weak: () => new WeakMap(),
        'rpc error': () => new (globalThis as any).__lockstepApi.RpcError('unavailable', 'x'),
      };
      for (const [kind, one] of Object.entries(make)) {
        const names = new Set<string>();
        for (let at = Object.getPrototypeOf(one()); at !== null; at = Object.getPrototypeOf(at))
          for (const [name, { get, set }] of Object.entries(Object.getOwnPropertyDescriptors(at)))
            // A property that only has a getter can be assigned nowhere.
            if (get === undefined || set !== undefined) names.add(name);
        // These setters convert their value.
        for (const own of ['onabort', 'cancelBubble']) names.delete(own);
        for (const fixed of ['length', 'name', 'constructor', 'exec']) names.delete(fixed);
        for (const constant of names) if (/^[A-Z_]+$/.test(constant)) names.delete(constant);
        const refused = [...names].filter((name) => {
          const own = one();
          try { own[name] = 'own'; } catch { return true; }
          return own[name] !== 'own';
        });
        console.log(kind + ': ' + refused.join(' '), names.size > 5);
      }`);
    expect(logs).toHaveLength(20);
    for (const line of logs) expect(line).toMatch(/^[\w ]+:  true$/);
  });
});
