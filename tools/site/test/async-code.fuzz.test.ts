import type { Bundle } from '@lockstep/runner';
import { fromAsync, SimAsyncDisposableStack, SimPromise } from '@lockstep/simulator/browser';
import * as fc from 'fast-check';
import { compileFunction } from 'node:vm';
import { expect, test } from 'vitest';
import { divertRejections, drain } from '../../../test-harness/simulator/src/browser/promise.ts';
import { NODE_ENGINE } from '../../../test-harness/simulator/src/node/engine.ts';
import type { RejectionListener } from '../../../test-harness/simulator/src/world/engine.ts';
import { fuzz } from '../../../test-harness/test/fuzz.ts';
import { EXPORTS_NAME } from '../../../test-harness/runner/src/bundle/build-request.ts';
import { publishedCode } from '../src/build/lower.ts';
import { compile } from '../src/compiler/compile.ts';
import type { Code } from '../src/formats.ts';
import { HELPERS } from '../src/worker/helpers.ts';
import { PRELUDE, task } from './async-programs.ts';

/** Logs each round of jobs, so that one job too many shows. */
const CLOCK = `for (let i = 0, clock = Promise.resolve(); i < 60; i++) clock = clock.then(() => log('round ' + i));`;

/** Engines word their own errors differently, so only the class counts. */
function shown(_: string, value: unknown): unknown {
  if (value instanceof SuppressedError) return [value.message, value.error, value.suppressed];
  if (value instanceof Error) return value.name;
  return value instanceof Promise || value instanceof SimPromise ? 'a promise' : value;
}

function newLog(): RejectionListener & { lines: string[]; log: (what: unknown) => void } {
  const lines: string[] = [];
  const log = (what: unknown): void => void lines.push(JSON.stringify([what], shown));
  return { lines, log, unhandled: (reason) => log(['unhandled', reason]), handled: () => undefined };
}

type Compiler = (source: string) => Code | Promise<Code>;

const asSolution: Compiler = (source) => compile('mine', { 'raft.ts': source }, 'raft.ts');
const asReference: Compiler = (source) =>
  publishedCode({ name: 'ours', js: `var ${EXPORTS_NAME}; ${source}` } as Bundle);

function logInWorker({ modules, entry }: Code): string[] {
  const { js = '', counted } = modules[entry] ?? {};
  const log = newLog();
  const globals = {
    Promise: SimPromise,
    AsyncDisposableStack: SimAsyncDisposableStack,
    Array: { fromAsync: fromAsync.bind(Array) },
    log: log.log,
    module: {},
    require: () => undefined,
    [counted?.stepName ?? '_']: () => undefined,
  };
  divertRejections(log, () => {
    compileFunction(js, Object.keys(globals)).apply(HELPERS, Object.values(globals));
    drain();
  });
  return log.lines;
}

function logOnNode(source: string): Promise<string[]> {
  const log = newLog();
  const run = (): void => {
    const drainNode = NODE_ENGINE.makeDrain();
    compileFunction(`'use strict'; ${source}`, ['log'])(log.log);
    drainNode();
  };
  return new Promise((resolve) =>
    setImmediate(() => {
      NODE_ENGINE.divertRejections(log, run);
      resolve(log.lines);
    }),
  );
}

async function expectLogOfNode(tasks: string, compiled = asSolution): Promise<void> {
  // A program may throw before its first job.
  const source = `${PRELUDE}\n${CLOCK}\ntry { ${tasks} } catch (error) { log(error); }`;
  expect(logInWorker(await compiled(source))).toEqual(await logOnNode(source));
}

const PROGRAMS = {
  'a value, a promise and a thenable':
    'await 1; await Promise.resolve(); return await { then: (go) => go(2) };',
  'a rejection': 'try { await Promise.reject(3); } catch (error) { return error; } finally { await 0; }',
  "a subclass's instance": 'return await Sub.resolve(4);',
  'a subclass that takes no executor':
    'class Deferred extends Promise { constructor() { super((go) => go(5)); } } await new Deferred();',
  'an unbound Promise.resolve': 'await Promise.all([1, 2].map(Promise.resolve));',
  'an unbound Promise.reject': 'await Promise.reject(6).catch(Promise.reject);',
};

test.each(Object.entries(PROGRAMS))('awaiting %s ends as on Node, after as many jobs', (_, body) =>
  expectLogOfNode(`(async () => { ${body} })().then(log, (error) => log(String(error)));`),
);

test.each([
  'for (let i = 0; i < 2; i++) try { using x = null; if (i === 0) throw 1; log(i); } catch (error) { log(error); }',
  "for (let i = 0; i < 2; i++) { using x = disposable('dispose', String); await i; }",
  "await using x = disposable('asyncDispose', later), y = disposable('asyncDispose', later);",
  'for await (const x of [Promise.reject(1)]) log(x);',
  'ask((async function* () { yield 1; return; })(), [["next", String], ["next", String]]);',
])('a published reference runs %j as Node does', (body) =>
  expectLogOfNode(`(async () => { ${body} })().then(log, log);`, asReference),
);

test('a long loop whose resources throw without awaiting keeps the stack short', () =>
  expectLogOfNode(`(async () => {
    const resource = { [Symbol.asyncDispose]: () => fail(1) };
    for (let i = 0; i < 20_000; i++) try { await using x = resource; } catch {}
  })().then(log, log);`));

fuzz(
  'drawn async programs log the same values in the same order as on Node',
  fc.array(task, { minLength: 1, maxLength: 2 }),
  (tasks) => expectLogOfNode(tasks.join('\n')),
  100,
);
