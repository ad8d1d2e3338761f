import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { checkSchema } from '../src/commands/check/report.ts';
import { createColors } from '../src/terminal/colors.ts';
import type { Io } from '../src/terminal/io.ts';
import { run } from '../src/run.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-check-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function lockstep(...args: string[]): Promise<{ status: number; out: string; err: string }> {
  const lines: { out: string[]; err: string[] } = { out: [], err: [] };
  const io: Io = {
    out: (text) => void lines.out.push(text),
    err: (text) => void lines.err.push(text),
    colors: createColors(false),
    errColors: createColors(false),
    columns: 110,
    ascii: false,
    isLive: false,
  };
  const status = await run(args, io);
  return { status, out: lines.out.join('\n'), err: lines.err.join('\n') };
}

function file(name: string, lines: readonly string[]): string {
  const path = join(folder, name);
  writeFileSync(path, lines.map((line) => `${line}\n`).join(''));
  return path;
}

const LEGAL = [
  '{"client":1,"key":"x","op":"put","arg":"a","out":null,"call":0,"ret":1}',
  '{"client":2,"key":"x","op":"put","arg":"b","out":null,"call":2,"ret":3}',
  '{"client":3,"key":"x","op":"get","out":"b","call":4,"ret":5}',
];
const VIOLATED = [...LEGAL, '{"client":4,"key":"x","op":"get","out":"a","call":6,"ret":7}'];

describe('lockstep check', () => {
  describe('decodes a history', () => {
    // If both letters were decoded as the same character, the second key would have the value of the first.
    const TEXT = [
      '{"client":"Ann","key":"k","op":"get","out":"","call":0,"ret":1}',
      '{"client":"Zoë","key":"kö","op":"put","arg":"a","out":null,"call":0,"ret":1}',
      '{"client":"Zoë","key":"kä","op":"get","out":"","call":2,"ret":3}',
    ].join('\r\n');
    const check = (bytes: Uint8Array, ...flags: string[]): ReturnType<typeof lockstep> => {
      writeFileSync(join(folder, 'saved.jsonl'), bytes);
      return lockstep('check', join(folder, 'saved.jsonl'), ...flags);
    };

    test.each<[string, Uint8Array, string[]]>([
      ['UTF-8 with a mark', Buffer.from(`\ufeff${TEXT}`), []],
      ['UTF-8 that has a replacement character', Buffer.from(TEXT.replace('ö', '\ufffd')), []],
      ["PowerShell's UTF-16", Buffer.from(`\ufeff${TEXT}`, 'utf16le'), []],
      ['UTF-16 with the large byte first', Buffer.from(`\ufeff${TEXT}`, 'utf16le').swap16(), []],
      ['named UTF-16', Buffer.from(TEXT, 'utf16le'), ['--encoding', 'utf-16le']],
      ['a named code page', Buffer.from(TEXT, 'latin1'), ['--encoding', 'latin1']],
    ])('in %s', async (_, bytes, flags) => {
      expect(await check(bytes, ...flags)).toMatchObject({
        status: 0,
        out: expect.stringContaining('3 operations'),
      });
    });

    test.each<[string, Uint8Array, string[], RegExp]>([
      ['a code page', Buffer.from(TEXT, 'latin1'), [], /line 2, isn't valid UTF-8.*--encoding/s],
      [
        'UTF-16 without a mark',
        Buffer.from(TEXT.slice(0, 63), 'utf16le'),
        [],
        /line 1, has a NUL.*utf-16le/s,
      ],
      ['an unknown encoding', Buffer.from(TEXT), ['--encoding', 'cp850'], /no encoding cp850/],
    ])('but refuses %s, and says what to do', async (_, bytes, flags, advice) => {
      expect(await check(bytes, ...flags)).toMatchObject({ status: 2, err: expect.stringMatching(advice) });
    });
  });

  test('0: linearizable', async () => {
    const { status, out } = await lockstep('check', file('legal.jsonl', LEGAL), '--model', 'kv');
    expect(status).toBe(0);
    expect(out).toMatch(/^linearizable {2}.*legal\.jsonl: 3 operations, model kv, checked in/);
  });

  test('1: violated, in words and as a picture', async () => {
    const html = join(folder, 'picture.html');
    const { status, out } = await lockstep('check', file('bad.jsonl', VIOLATED), '--html', html);
    expect(status).toBe(1);
    expect(out).toContain('get(x) = "a" by client 4 is a stale read: it missed put(x, "b") by client 2');
    expect(out).toContain('The longest linearizable prefix has 3 of 4 operations.');
    const page = readFileSync(html, 'utf8');
    expect(page).toContain('<span class="badge violated">');
    expect(page.replace('http-equiv', '')).not.toMatch(/https?:|src=|href=|@import|url\(/);
  });

  test('1: violated, as JSON', async () => {
    const { status, out } = await lockstep('check', file('bad.jsonl', VIOLATED), '--json');
    expect(status).toBe(1);
    expect(checkSchema.parse(JSON.parse(out))).toMatchObject({
      version: 'lockstep-check/1',
      verdict: 'violated',
      partition: 'x',
      contradiction: [{ index: 0 }, { index: 1 }, { index: 3, operation: 'get(x) = "a"', ret: 7 }],
      isMinimal: true,
      failing: { index: 3 },
      prefixLength: 3,
    });
  });

  test('shows positions and times as in the file, and lists skipped fields once', async () => {
    const start = '17662464001234567';
    const path = file('nanoseconds.jsonl', [
      '{"client":1,"key":"x","op":"put","arg":"z","out":false,"call":1766246400123456700,"ret":1766246400123456799}',
      `{"client":1,"key":"x","op":"put","arg":"a","call":${start}01,"ret":${start}02,"note":"slow"}`,
      `{"client":2,"key":"x","op":"get","out":"","call":${start}03,"ret":${start}04,"note":"stale"}`,
    ]);
    const { status, out, err } = await lockstep('check', path, '--json');
    expect([status, err]).toEqual([1, `${path}: skipped unknown fields: "note"`]);
    expect(checkSchema.parse(JSON.parse(out))).toMatchObject({
      failing: { index: 2, call: `${start}03`, ret: `${start}04` },
    });
  });

  test('2: malformed, with line and reason', async () => {
    const path = file('odd.jsonl', [
      ...LEGAL,
      '{"client":4,"key":"x","op":"get","out":"a","call":9,"ret":7}',
    ]);
    const { status, err } = await lockstep('check', path);
    expect(status).toBe(2);
    expect(err).toMatch(/odd\.jsonl, line 4: `ret` is earlier than `call`\.$/);
  });

  test('2: a history without operations is an error, not a pass', async () => {
    for (const lines of [[], ['', '  ']]) {
      const { status, out, err } = await lockstep('check', file('empty.jsonl', lines), '--json');
      expect({ status, out }).toEqual({ status: 2, out: '' });
      expect(err).toMatch(/empty\.jsonl has no operations, so there is nothing to check\.$/);
    }
  });

  test('2: no such file, no such model', async () => {
    expect(await lockstep('check', join(folder, 'missing.jsonl'))).toMatchObject({ status: 2 });
    const { status, err } = await lockstep('check', file('legal.jsonl', LEGAL), '--model', 'stack');
    expect(status).toBe(2);
    expect(err).toContain('There is no model stack: choose from kv, versioned-kv, register');
  });

  test('4: unknown within the limit', async () => {
    // Many distinct concurrent additions, and a read that no subset of them explains.
    const adds = Array.from(
      { length: 26 },
      (_, n) => `{"client":${n},"op":"add","arg":${2 + 2 * n * n},"call":0,"ret":9}`,
    );
    const read = '{"client":99,"op":"read","out":1,"call":0,"ret":9}';
    const path = file('hard.jsonl', [...adds, read]);
    const { status, out } = await lockstep('check', path, '--model', 'counter', '--limit-ms', '20');
    expect(status).toBe(4);
    expect(out).toMatch(/^unknown[^]*The check hit its time limit/);
  });
});
