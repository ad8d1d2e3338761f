import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import { englishOutcome } from '../../english-outcome.ts';
import { languageDeclarations, moduleDeclarations, MODULES, REPO_ROOT } from '../../../src/index.ts';
import { build, folderOf } from '../../run/echo.ts';

/** Checks a solution's file as a work folder does: without Node's types or the DOM's. */
function typeErrorsOf(source: string): string[] {
  const files = { ...languageDeclarations(), 'modules.d.ts': moduleDeclarations(), 'raft.ts': source };
  const folder = folderOf(files);
  const paths = [
    ...Object.keys(files).map((name) => join(folder, name)),
    join(REPO_ROOT, 'libs/api/src/globals.d.ts'),
  ];
  const program = ts.createProgram(paths, {
    target: ts.ScriptTarget.ESNext,
    module: ts.ModuleKind.Preserve,
    allowImportingTsExtensions: true,
    strict: true,
    noLib: true,
    types: [],
  });
  return program
    .getSourceFiles()
    .filter(({ fileName }) => /(?:modules\.d|raft)\.ts$/.test(fileName))
    .flatMap((file) => [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)])
    .map(({ file, start, messageText }) => {
      const line = readFileSync(file?.fileName ?? '', 'utf8')
        .slice(start)
        .split('\n')[0];
      return `${ts.flattenDiagnosticMessageText(messageText, ' ')} at ${line}`;
    });
}

const NODES = Object.entries(MODULES).filter(([name]) => name.startsWith('node:'));
const load = async (path: string): Promise<Record<string, object>> => import(path);
const publicKeys = (value: object): string[] =>
  Object.getOwnPropertyNames(value).filter((key) => !key.startsWith('_'));

describe.each(NODES)("each export of Node's %s", (name, { entry, lacks = {} }) => {
  const kindsIn = (exports: object): object =>
    Object.fromEntries(
      Object.entries(exports).flatMap(([key, value]) => (key in lacks ? [] : [[key, typeof value]])),
    );

  it('is there, by name and on the default export, unless the table says why not', async () => {
    const [ours, nodes] = [await load(`../../../src/solution/modules/${entry}`), await load(name)];
    expect(kindsIn(ours)).toEqual(kindsIn(nodes));
    expect(kindsIn(ours['default'] ?? {})).toEqual(kindsIn(nodes['default'] ?? {}));
    for (const key of Object.keys(lacks)) expect([key in nodes, key in ours]).toEqual([true, false]);
  });
});

it('an export that is left out is refused by name, with the reason', async () => {
  for (const [name, { lacks = {} }] of NODES)
    for (const [key, reason] of Object.entries(lacks))
      expect(
        englishOutcome(await build(`import { ${key} } from '${name}'; export default ${key};`)),
      ).toMatchObject({
        code: 'refused-import',
        message: `echo.ts:1: imports "${key}", which ${name} doesn't have here. ${reason}.`,
      });
});

it("every export and every method of Node's emitter is typed, with and without the prefix", async () => {
  const lines = [];
  for (const [name, { lacks = {} }] of Object.entries(MODULES))
    for (const specifier of new Set([name, name.replace('node:', '')])) {
      const keys = Object.keys(await load(name)).filter((key) => !(key in lacks));
      const named = keys.map((key, i) => `${key} as name${lines.length}_${i}`);
      lines.push(`import { ${named.join(', ')} } from '${specifier}';`);
    }
  const [{ EventEmitter }, ours] = [
    await import('node:events'),
    await import('../../../src/solution/modules/node/events.ts'),
  ];
  const methods = publicKeys(EventEmitter.prototype);
  expect(publicKeys(ours.EventEmitter.prototype).sort()).toEqual(methods.sort());
  lines.push(
    `import { EventEmitter } from 'events';`,
    ...methods.map((key) => `void new EventEmitter().${key};`),
  );
  expect(typeErrorsOf(lines.join('\n'))).toEqual([]);
});

it('the types narrow after an assertion, know the events of an emitter, and follow a task through a queue', () => {
  const source = `
    import assert, { ok, AssertionError } from 'node:assert';
    import strict, { equal } from 'node:assert/strict';
    import Emitter, { EventEmitter, on, once } from 'node:events';
    import timers, { setTimeout as sleep, setInterval } from 'node:timers/promises';
    import PQueue, { TimeoutError, type Options } from 'p-queue';
    type Maybe = string | undefined;
    export function narrow(a: Maybe, b: Maybe, c: Maybe, d: unknown, e: unknown, f: Maybe, g: Maybe): string[] {
      assert(a, 'term %d', 1); ok(b); strict(c); strict.equal(d, 'x'); equal(e, 'x'); assert.strict.ok(f);
      if (g === undefined) assert.fail('unreachable');
      // @ts-expect-error
      assert.match(1, /1/);
      return [a, b, c, d, e, f, g];
    }
    interface Events { commit: [index: number]; error: [Error] }
    class Log extends EventEmitter<Events> {
      append(): boolean { return this.emit('commit', 1); }
    }
    export async function wait(log: Log, plain: Emitter, signal: AbortSignal): Promise<number> {
      log.on('commit', (index) => index.toFixed()).on('newListener', (name) => name.toString());
      plain.on('anything', (text: string) => text).emit(Symbol(), 1);
      // @ts-expect-error
      log.emit('commit', 'one');
      // @ts-expect-error
      log.on('comit', () => {});
      const [index] = await once(log, 'commit', { signal });
      await once(signal, 'abort');
      for await (const [next] of on(log, 'commit', { signal })) void next;
      for await (const tick of setInterval(1, 'tick', { signal })) tick.trim();
      await timers.scheduler.wait(1);
      const options: Options = { concurrency: 1 };
      const queue = new PQueue(options);
      queue.addEventListener('completed', (event) => event.detail, { signal });
      // @ts-expect-error
      const wrong: string = await queue.add(() => 1);
      return index + (await queue.add(({ signal }) => sleep(1, 1, { signal })));
    }
    export const errors: Error[] = [new TimeoutError(), new AssertionError({}), new strict.AssertionError({})];`;
  expect(typeErrorsOf(source)).toEqual([]);
});
