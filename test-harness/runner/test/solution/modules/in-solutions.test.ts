import { LineIndex } from '@lockstep/simulator/trace';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { constantsOf } from '../../../src/bundle/constants.ts';
import { instrumentStops } from '../../../src/bundle/inserted-calls.ts';
import { buildFolder, MODULES, runJob, toNodeModule, unexecutedLines } from '../../../src/index.ts';
import { dependencyFolder } from '../../../src/repo.ts';
import { digestSources } from '../../../src/submission/sources.ts';
import { build, bundle, echoLab, folderOf, jobFor, logsOf, runOne } from '../../run/echo.ts';
import { withIdleChild } from '../../run/kept-children.ts';

const IMPORTS = `import assert from 'node:assert/strict';
import { EventEmitter, on, once } from 'node:events';
import { setImmediate, setInterval, setTimeout as sleep } from 'node:timers/promises';
import PQueue from 'p-queue';`;

/** A solution whose body begins on line 6. */
function solution(body: string): string {
  return `${IMPORTS}\nexport default async function make(host: any) { const began = host.clock.now();\n${body}
    function say(text: unknown) { host.log.info(Math.round(host.clock.now() - began) + ' ' + text); }
  }`;
}

async function logsOfSolution(body: string): Promise<string[]> {
  const row = await runOne(solution(body), { runs: [{ test: 'echo/A/single', seed: '1' }] });
  expect(row.verdict).toMatchObject({ status: 'pass' });
  return logsOf(row);
}

describe('in the sandbox', () => {
  it("timers run on the node's clock, and a slow loop gets the ticks that it missed", async () => {
    const body = `
      say(await sleep(10, 'slept'));
      say(await setImmediate('at once'));
      let ticks = 0;
      for await (const tick of setInterval(10, 'tick')) {
        say(tick);
        if (++ticks === 4) break;
        if (ticks === 1) await sleep(25);
      }
      await sleep(1000, 0, { signal: AbortSignal.timeout(5) }).catch((e) => say([e.name, e.code, e.cause.name]));`;
    expect(await logsOfSolution(body)).toEqual([
      '10 slept',
      '10 at once',
      '20 tick',
      '45 tick',
      '45 tick',
      '50 tick',
      '55 AbortError,ABORT_ERR,TimeoutError',
    ]);
  });

  it('a subclass of EventEmitter can be awaited and iterated', async () => {
    const body = `
      const log = new (class Log extends EventEmitter {})();
      for (const index of [1, 2]) setTimeout(() => log.emit('commit', index), 10 * index);
      const all = on(log, 'commit', { signal: AbortSignal.timeout(30) });
      say(await once(log, 'commit'));
      try { for await (const [index] of all) say(index); } catch (error) { say(error.name); }`;
    expect(await logsOfSolution(body)).toEqual(['10 1', '10 1', '20 2', '30 AbortError']);
  });

  it("p-queue limits concurrency and rate, and times out, on the node's clock", async () => {
    const body = `
      const two = new PQueue({ concurrency: 2 });
      for (const name of 'abc') void two.add(() => sleep(10)).then(() => say(name));
      await two.onIdle();
      await new PQueue({ interval: 20, intervalCap: 1 }).addAll([() => say('d'), () => say('e')]);
      await new PQueue({ timeout: 5 }).add(() => sleep(1000)).catch((error) => say(error.name));`;
    expect(await logsOfSolution(body)).toEqual(['10 a', '10 b', '20 c', '20 d', '40 e', '45 TimeoutError']);
  });

  it("deep equality knows the sandbox's own dates, bytes and errors", async () => {
    const body = `
      const make = (n: number) => [new Date(n), Uint8Array.of(n), new Map([[n, new Set([n])]]), new TypeError('' + n)];
      assert.deepEqual(structuredClone(make(1).slice(0, 3)), make(1).slice(0, 3));
      for (const [i, value] of make(1).entries()) {
        assert.deepEqual(value, make(1)[i]);
        assert.throws(() => assert.deepEqual(value, make(2)[i]), assert.AssertionError);
      }
      await assert.rejects(sleep(5, 0, { signal: AbortSignal.abort() }), { name: 'AbortError' });
      say('done');`;
    expect(await logsOfSolution(body)).toEqual(['0 done']);
  });

  it('each boot gets its own copy of the modules', async () => {
    const row = await runOne(
      solution(
        `say([EventEmitter.defaultMaxListeners++, assert.mark, PQueue.mark]); assert.mark = PQueue.mark = 1;`,
      ),
    );
    expect([...logsOf(row), ...logsOf(row, 'n2')]).toEqual(['0 10,,', '0 10,,', '0 10,,']);
  });
});

describe('reports', () => {
  const FAILING = solution(`const log = new EventEmitter(), counts = { commits: 0 };
    log.on('commit', function check(index: number) {
      assert.equal(index, ++counts.commits);
    });
    setTimeout(() => log.emit('commit', 2), 5);`);

  it.each([false, true])(
    "name only the student's lines for a failed assertion (lines: %s)",
    async (recordLines) => {
      const { verdict } = await runOne(FAILING, { recordLines });
      expect(verdict).toMatchObject({ status: 'fail', message: expect.stringContaining('2 !== 1') });
      const stack = verdict.status === 'fail' ? (verdict.stack ?? '') : '';
      expect(stack.match(/[^\s(]+:\d+(?=:)/g)).toEqual(['echo.ts:8', 'echo.ts:10']);
    },
  );

  it("keep no source, line or field of a module, and the run's hash stays the same", async () => {
    const [plain, traced] = [await runOne(FAILING), await runOne(FAILING, { recordLines: true })];
    expect(traced.traceHash).toBe(plain.traceHash);
    expect(traced.lines?.files.map(({ path }) => path)).toEqual(['echo.ts']);
    const index = new LineIndex(traced.lines);
    expect(index.textOf(8)).toContain('assert.equal');
    expect(JSON.stringify(traced.lines)).toContain('counts.commits');
    expect(JSON.stringify(traced.lines)).not.toContain('lists');
  });

  it("list only the student's unexecuted lines", async () => {
    const job = await jobFor(solution(`if (host.id === 'n9')\nassert.fail();\nsay(new PQueue().size);`));
    const { rows } = await withIdleChild((keeper) =>
      runJob({ ...job, tellPlaces: true }, () => undefined, { keeper }),
    );
    const executed = new Set(rows.flatMap(({ places = [] }) => places));
    expect(unexecutedLines(job.implementation, executed)).toEqual([{ file: 'echo.ts', from: 7, to: 7 }]);
  });
});

describe('a bundle', () => {
  const ALL = Object.keys(MODULES)
    .map((name, i) => `export * as module${i} from '${name}';`)
    .join('\n');

  it("has the hash of the student's files alone", async () => {
    expect((await bundle(ALL)).hash).toBe(digestSources([['echo.ts', ALL]]));
  });

  it('has no module that it does not import', async () => {
    const { map } = await bundle(`export { setTimeout } from 'timers/promises';`);
    expect(map).toContain('timers-promises.ts');
    expect(map).not.toMatch(/p-queue|assert|event/);
  });

  it('gives a boot no reason to build a global object, and no hint that the code prints', async () => {
    expect((await bundle(ALL)).js.match(/.*(?:globalThis|console\.).*/g)).toBeNull();
  });

  it('makes no boot create a clock or a signal for assert or events', async () => {
    const { js } = await bundle(`export * as assert from 'assert'; export * as events from 'events';`);
    expect(js.match(/\b(?:Date|AbortSignal|setTimeout)\b/g)).toBeNull();
  });

  it("has breakpoints only in the student's functions, and gives a search only the student's numbers", async () => {
    const { js } = await bundle(`${ALL}\nexport function limit() { return 77; }`);
    const [, inModules = '', own] = instrumentStops(js).split(/\/\/ lockstep-module:(.*)\/\/ submission:/s);
    expect(inModules.match(/.*debugger.*/g)).toBeNull();
    expect(own).toContain('debugger');
    expect(constantsOf(js)).toEqual([77]);
  });

  it('is the same with and without the prefix node:', async () => {
    expect((await bundle(ALL.replaceAll('node:', ''))).js).toBe((await bundle(ALL)).js);
  });

  it('can be built in a child, and tells a debugger to step over the modules', async () => {
    const built = await buildFolder(folderOf({ 'echo.ts': ALL }), await echoLab(), { debug: true });
    const { sources, ignoreList } = JSON.parse(built.ok ? built.bundle.map : '{}') as {
      sources: string[];
      ignoreList: number[];
    };
    expect(sources.filter((_, index) => !ignoreList.includes(index))).toEqual([
      expect.stringMatching(/echo\.ts$/),
    ]);
  });

  it('also runs in a real process', async () => {
    const module = { exports: (_api: object) => ({ default: (_host: object) => Promise.resolve() }) };
    const code = await bundle(solution(`say(await new PQueue().add(() => sleep(1, 'real')));`));
    compileFunction(toNodeModule(code), ['module'])(module);
    const messages: string[] = [];
    await module
      .exports({})
      .default({ clock: { now: () => 0 }, log: { info: (text: string) => messages.push(text) } });
    expect(messages).toEqual(['0 real']);
  });
});

describe('any other import', () => {
  const refusalOf = async (name: string): Promise<string> => {
    const outcome = await build(`import { other } from '${name}'; export default other;`);
    return outcome.ok ? '' : String(outcome.message);
  };

  it('is refused with the list of what may be imported', async () => {
    expect(await refusalOf('lodash')).toBe(
      'echo.ts:1: imports "lodash"; a submission may import "@lockstep/api", "node:assert", "node:assert/strict", ' +
        '"node:events", "node:timers/promises", "p-queue" and its own files by a relative path. If a library needs ' +
        'nothing from Node, copy its source into your folder. Rename a .js file to .ts, and start it with ' +
        '// @ts-nocheck.',
    );
  });

  it.each([
    ['node:fs/promises', 'host.disk'],
    ['fs', 'host.disk'],
    ['node:crypto', 'host.random'],
    ['node:util', 'node:assert. TextEncoder'],
    ['node:timers', 'the global setTimeout()'],
    ['node:vm', 'only through its host'],
    ['node:p-queue', 'only through its host'],
    ['p-queue/dist/index.js', 'copy its source'],
    ['constructor', 'copy its source'],
    ['./.lockstep-modules/node/errors.ts', 'no such file'],
    ['node:events', 'imports "other", which node:events does not export.'],
  ])('%s gets its own advice', async (name, advice) => {
    expect(await refusalOf(name)).toContain(advice);
  });

  it('works once the library is copied into the folder', async () => {
    const copy = readFileSync(join(dependencyFolder('p-queue'), 'dist/lower-bound.js'), 'utf8');
    const row = await runOne({
      'vendor/lower-bound.ts': `// @ts-nocheck\n${copy}`,
      'echo.ts': `import lowerBound from './vendor/lower-bound.js';
        export default (host: any) => host.log.info('' + lowerBound([1, 3, 5], 4, (a, b) => a - b));`,
    });
    expect(logsOf(row, 'n2')).toEqual(['2']);
  });
});
