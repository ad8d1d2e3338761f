import { execFile } from 'node:child_process';
import { channel } from 'node:diagnostics_channel';
import { Resolver } from 'node:dns';
import { promises } from 'node:fs';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { PassThrough } from 'node:stream';
import { promisify } from 'node:util';
import { BroadcastChannel, MessageChannel } from 'node:worker_threads';
import { gzip } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { simulate } from '../src/index.ts';
import { failureOf, isolateTests } from './failure-of.ts';

isolateTests();

const QUICK = { servers: 1, seeds: 1, shrink: false };
const ignore = (): void => undefined;
const saved = { nextTick: process.nextTick, stat: promises.stat, setTimeout };
const early = { broadcast: new BroadcastChannel('early'), port: new MessageChannel().port1 };
afterAll(() => Object.values(early).forEach((one) => one.close()));

function fail(): never {
  throw new Error('gone');
}

function onNode(run: () => unknown, intended: string[] = []): Promise<unknown> {
  return simulate({
    ...QUICK,
    intended,
    server: () => void setTimeout(() => void run(), 5),
    script: (c) => c.sleep(20),
  });
}

test.each<[string, () => unknown]>([
  ['a tick', () => saved.nextTick(fail)],
  ['a microtask', () => queueMicrotask(fail)],
  ['a stream', () => new PassThrough().destroy(new Error('gone'))],
  ['an event listener', () => AbortSignal.timeout(1).addEventListener('abort', fail)],
  ['a subscriber', () => (channel('failing').subscribe(fail), channel('failing').publish(1))],
])('an error in %s fails the run, with its node and line', async (_, run) => {
  const { message } = await failureOf(onNode(run));
  expect(message).toMatch(/^Seed 1 failed: On n1, nothing caught Error: gone.*\n.*process\.ci\.test\.ts/);
});

test("an error in a tick counts after the script's last line too", async () => {
  const running = simulate({
    ...QUICK,
    server: ignore,
    script: (c) => c.sleep(1).then(() => process.nextTick(fail)),
  });
  await expect(running).rejects.toThrow('In the script, nothing caught Error: gone');
});

test.each<[string, () => unknown]>([
  ['exit', () => process.exit(0)],
  ['abort', () => process.abort()],
  ['kill', () => process.kill(process.pid)],
])('process.%s fails the run, even if the node catches the error', async (name, run) => {
  const running = onNode(() => Promise.resolve().then(run).catch(ignore));
  await expect(running).rejects.toThrow(`On n1, process.${name}() isn't simulated`);
});

function inOwnProcess(server: string): Promise<{ stdout: string }> {
  const program = `
    import { simulate } from '${new URL('../src/index.ts', import.meta.url).href}';
    import { gzip } from 'node:zlib';
    const { exit } = process;
    process.chdir(${JSON.stringify(process.cwd())});
    const error = await simulate({ server: () => ${server}, script: (c) => c.sleep(1) }).catch((error) => error);
    process.nextTick(console.log, error.message);`;
  const args = ['--import', 'tsx', '--input-type=module', '--eval', program];
  return promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname });
}

test.each(['exit(0)', 'missing()'])('%s in the callback of real work fails with a seed', async (call) => {
  await expect(inOwnProcess(`gzip('text', () => ${call})`)).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/Seed 1 failed: n\d started real asynchronous work \(ZLIB\)/),
  });
});

test('a saved process.exit fails the run, and the process goes on', async () => {
  const { stdout } = await inOwnProcess('exit(3)');
  expect(stdout).toContain("process.exit() isn't simulated");
});

test.each<[string, () => unknown]>([
  ['MESSAGEPORT', () => new BroadcastChannel('election')],
  ['MESSAGEPORT', () => new MessageChannel().port1.on('message', ignore)],
  ['BroadcastChannel.postMessage', () => early.broadcast.postMessage(1)],
  ['MessagePort.postMessage', () => early.port.postMessage(1)],
  ['FSREQPROMISE', () => saved.stat('.')],
  ['ZLIB', () => Promise.resolve('text').then(promisify(gzip))],
  [
    'Atomics.waitAsync',
    () => Reflect.get(Atomics, 'waitAsync')(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1),
  ],
  [
    'WebAssembly.compile',
    () => Reflect.get(globalThis, 'WebAssembly').compile(Buffer.from('\0asm\x01\0\0\0')),
  ],
])('%s is refused by name, unless it is intended', async (kind, run) => {
  await expect(onNode(run)).rejects.toThrow(`n1 started real asynchronous work (${kind})`);
  await onNode(run, ['real async work']);
});

test.each<[string, () => unknown]>([
  ['reading a blob', () => new Blob(['text']).text()],
  ['an unused resolver', () => new Resolver()],
  ['an unused channel', () => new MessageChannel()],
  ['a histogram of delays', () => monitorEventLoopDelay()],
  ["a signal's listener", () => process.on('SIGHUP', ignore).off('SIGHUP', ignore)],
  ['signal 0', () => process.kill(process.pid, 0)],
  ['a real timer that is cleared at once', () => clearTimeout(saved.setTimeout(ignore, 1))],
])('%s is harmless', async (_, run) => {
  await expect(onNode(run)).resolves.toMatchObject({ seeds: 1 });
});
