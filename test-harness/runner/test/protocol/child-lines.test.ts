import { chmodSync, existsSync, readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { setSandboxMode } from '../../src/process/sandbox-layers.ts';
import { runChild } from '../../src/process/child-process.ts';
import { failedRow } from '../../src/run/failed-row.ts';
import { describeExit } from '../../src/run/lost-run.ts';
import { parseChildLine } from '../../src/protocol/row-schema.ts';
import { folderOf } from '../run/echo.ts';

const TOKEN = 'secret';

function line(message: object): string {
  return JSON.stringify({ token: TOKEN, ...message });
}

describe('a line from a child', () => {
  const { wallMs, ...result } = failedRow(
    { test: 't', seed: '1' },
    { kind: 'hang', property: 'p', message: 'm' },
  );

  it("counts only if it has the request's token", () => {
    expect(parseChildLine(line({ kind: 'start', run: 0 }), TOKEN)).toEqual({ kind: 'start', run: 0 });
    expect(parseChildLine(JSON.stringify({ kind: 'start', run: 0 }), TOKEN)).toBeUndefined();
    expect(parseChildLine(JSON.stringify({ token: 'guess', kind: 'end' }), TOKEN)).toBeUndefined();
    expect(parseChildLine('no JSON', TOKEN)).toBeUndefined();
    expect(parseChildLine('null', TOKEN)).toBeUndefined();
  });

  it('must be a valid message', () => {
    expect(parseChildLine(line({ kind: 'row', run: 0, wallMs, cpuMs: 1, result }), TOKEN)).toMatchObject({
      kind: 'row',
    });
    const wrong = [
      { kind: 'row', run: 0, wallMs, cpuMs: 1, result: { ...result, verdict: { status: 'passed' } } },
      { kind: 'row', run: -1, wallMs, cpuMs: 1, result },
      { kind: 'row', run: 0, wallMs, cpuMs: 1, result: { ...result, extra: 1 } },
      { kind: 'row', run: 0, wallMs, cpuMs: 1, result: { ...result, seed: 'x'.repeat(10_000) } },
      { kind: 'nonsense' },
    ];
    for (const message of wrong) expect(parseChildLine(line(message), TOKEN)).toHaveProperty('issues');
  });

  it('is refused if any event or state in its recording is invalid, and the error says which', () => {
    const event = { sequence: 1, atUs: 0, kind: 'log', node: 'n1', text: 'hello' };
    const state = [1, 0, 'n1', 'term', '1'];
    const parse = (recording: object) =>
      parseChildLine(
        line({ kind: 'row', run: 0, wallMs, cpuMs: 1, result: { ...result, ...recording } }),
        TOKEN,
      );
    const valid = { trace: [event], states: [state] };
    expect(parse(valid)).toMatchObject({ result: valid });
    const changes = [
      { extra: 1 },
      { atUs: -1 },
      { kind: 'odd' },
      { node: null },
      { phrase: { id: 'x' } },
      { text: 'x'.repeat(10_000) },
    ];
    for (const change of changes)
      expect(parse({ trace: [event, { ...event, ...change }] })).toHaveProperty('issues.0.path.2', 1);
    for (const wrong of [state.slice(1), [...state, 7], [...state, 'news', 'more']])
      expect(parse({ states: [state, wrong] })).toHaveProperty('issues.0.path', ['result', 'states', 1]);
  });
});

/** Not even a zombie that hasn't been reaped yet. */
function isAlive(pid: string): boolean {
  const file = `/proc/${pid}/stat`;
  return existsSync(file) && !readFileSync(file, 'utf8').includes(') Z ');
}

describe('a child process', () => {
  const options = { nodeFlags: [], input: '', dataMb: 1000, maxLineBytes: 1000, onLine: () => undefined };
  /** The child may run as another user, who must be able to read this. */
  const script = (code: string): string => {
    const folder = folderOf({ 'child.cjs': code });
    chmodSync(folder, 0o755);
    return `${folder}/child.cjs`;
  };

  it('gets an empty environment, and the root as its folder', async () => {
    const lines: string[] = [];
    process.env['LOCKSTEP_SECRET'] = 'x';
    // A shell adds the first variable to every process, and macOS the second.
    const code = `const { PWD, __CF_USER_TEXT_ENCODING, ...env } = process.env;
      require('fs').writeSync(3, JSON.stringify([process.cwd(), env]) + '\\n')`;
    const end = await runChild({ ...options, script: script(code), onLine: (text) => lines.push(text) });
    delete process.env['LOCKSTEP_SECRET'];
    expect(lines.map((text) => JSON.parse(text) as unknown)).toEqual([['/', { TZ: 'UTC', LC_ALL: 'C' }]]);
    expect(end).toMatchObject({ exitCode: 0, signal: null });
  });

  it('is killed if it takes too long, stays silent, or prints too much', async () => {
    const wait = script('setInterval(() => {}, 1000)');
    expect((await runChild({ ...options, script: wait, wallMs: 300 })).killed).toBe('wall-time');
    expect((await runChild({ ...options, script: wait, silenceMs: 300 })).killed).toBe('silence');
    expect((await runChild({ ...options, script: wait, signal: AbortSignal.timeout(300) })).killed).toBe(
      'aborted',
    );
    const flood = script(`for (;;) require('fs').writeSync(3, 'x'.repeat(500))`);
    expect((await runChild({ ...options, script: flood })).killed).toBe('flood');
  });

  it("leaves no processes behind, even without the system's sandbox", async ({ skip }) => {
    skip(process.platform !== 'linux', 'Only Linux has /proc');
    const lines: string[] = [];
    setSandboxMode('off');
    onTestFinished(() => setSandboxMode('auto'));
    const code = `
      const { spawn } = require('child_process');
      const child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { stdio: 'ignore' });
      require('fs').writeSync(3, child.pid + '\\n');
      child.unref();`;
    await runChild({ ...options, script: script(code), onLine: (text) => lines.push(text) });
    expect(lines[0]).toMatch(/^\d+$/);
    while (isAlive(lines[0] ?? '')) await new Promise((resolve) => setTimeout(resolve, 5));
  });

  it('is described by how it died', () => {
    const end = { exitCode: null, signal: 'SIGABRT', errorText: '' };
    expect(
      describeExit({ ...end, errorText: '\nFATAL ERROR: … JavaScript heap out of memory\n' }, 64).message,
    ).toBe('the process ran out of memory (64 MiB)');
    expect(describeExit({ ...end, signal: 'SIGABRT' }, 64).message).toBe('the process was killed by SIGABRT');
    expect(describeExit({ ...end, signal: 'SIGSEGV' }, 64).property).toBe('bounded stack');
    // This is how a sandbox layer reports the signal if it is the process's parent.
    expect(describeExit({ ...end, signal: null, exitCode: 139 }, 64).property).toBe('bounded stack');
    expect(describeExit({ exitCode: 7, signal: null, errorText: '\n\u001b[31mbad\n' }, 64).message).toBe(
      'the process died with exit status 7: [31mbad',
    );
  });
});
