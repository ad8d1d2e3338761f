import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startChild } from '../src/index.ts';
import { bundleProgram } from './support/bundle.ts';
import type { Bundle } from './support/bundle.ts';
import { until } from './support/nodes.ts';
import type { PlainNews, PlainSettings } from './processes/plain-child.ts';

const WORDS = [new Uint8Array([1, 2, 3]), new Uint8Array([4])];

function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

describe('a child process', () => {
  let program: Bundle;
  beforeAll(async () => {
    program = await bundleProgram('plain-child');
  });
  afterAll(() => program.remove());

  const start = (settings: PlainSettings, received?: (news: PlainNews) => void) =>
    startChild({ program: program.path, settings, ...(received === undefined ? {} : { received }) });

  it('receives its settings, and sends messages to its parent in order', async () => {
    const heard: unknown[] = [];
    const child = start({ words: WORDS }, (word) => heard.push(word));
    await until(() => heard.length === 2);
    expect(heard).toEqual(WORDS);
    child.kill();
    expect(await child.ended).toMatchObject({ status: null, signal: 'SIGKILL' });
  });

  it('that fails exits with status 1, and its parent gets the reason', async () => {
    const exit = await start({ words: [], fails: true }).ended;
    expect(exit.status).toBe(1);
    expect(exit.output).toContain('this child fails');
  });

  it('leaves Ctrl-C to its parent', async () => {
    let told = 0n;
    const child = start({ words: [], tellsTime: true }, (news) => {
      if ('now' in news) told = news.now;
    });
    await until(() => told > 0n);
    process.kill(child.pid, 'SIGINT');
    const interruptedAt = process.hrtime.bigint();
    await Promise.race([child.ended, until(() => told > interruptedAt)]);
    expect(told).toBeGreaterThan(interruptedAt);
    child.kill();
    await child.ended;
  });

  it('whose program is missing exits with an explanation', async () => {
    const child = startChild({ program: join(program.path, 'none.mjs'), settings: {} });
    expect((await child.ended).output).toMatch(/Cannot find module/);
  });

  it('exits when its parent is killed', async () => {
    // The parent is a separate process here. It starts the child, prints its pid, and is killed.
    const source = `
      const { fork } = require('node:child_process');
      const child = fork(${JSON.stringify(program.path)}, [], { detached: true, serialization: 'advanced' });
      child.on('message', () => process.stdout.write(String(child.pid)));
      child.send({ words: [new Uint8Array(1)] });
    `;
    const parent = spawn(process.execPath, ['-e', source], { stdio: ['ignore', 'pipe', 'inherit'] });
    const pid = await new Promise<number>((resolve) =>
      parent.stdout.on('data', (chunk) => resolve(Number(String(chunk)))),
    );
    expect(isRunning(pid)).toBe(true);
    parent.kill('SIGKILL');
    await until(() => !isRunning(pid));
  });
});
