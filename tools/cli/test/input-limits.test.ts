import { formatNamed, HISTORY_LIMITS, HistoryReader, type SomeFormat } from '@lockstep/linearizability';
import { readFileSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { lockstep, lockstepProcess, makeFolder } from './run-cli.ts';

const nested = (depth: number): string => `${'['.repeat(depth)}0${']'.repeat(depth)}`;

/** Runs a command beside a file named `input`, and returns its refusal on one line. */
async function refusalOf(args: readonly string[], input = '', size?: number): Promise<string> {
  const cwd = makeFolder({ input });
  // The rest of the file is a hole, which takes no room.
  if (size !== undefined) truncateSync(join(cwd, 'input'), size);
  const here = args.map((arg) => (arg === 'input' ? join(cwd, arg) : arg));
  const { status, err } = await lockstep(here, { cwd });
  expect(status, err).toBe(2);
  return err.replace(/\s+/g, ' ');
}

describe('a history', () => {
  const forms: Readonly<Record<string, (value: string) => string>> = {
    'JSON lines': (value) => `{"client":1,"op":"put","arg":${value},"call":1,"ret":2}`,
    'an array': (value) => `[{"client":1,"op":"put","arg":${value},"call":1,"ret":2}]`,
    "Jepsen's JSON lines": (value) => `{"type":"invoke","process":0,"f":"write","value":${value}}`,
    "Jepsen's array": (value) => `[{"type":"invoke","process":0,"f":"write","value":${value}}]`,
    EDN: (value) => `{:type :invoke :process 0 :f :write :value ${value}}`,
  };

  test.for(Object.entries(forms))(
    'in %s may nest a value 100 levels deep, and no deeper',
    async ([, form]) => {
      const refusal = (depth: number): Promise<string> => refusalOf(['check', 'input'], form(nested(depth)));
      expect(await refusal(100)).not.toContain('nested');
      for (const depth of [101, 20_000])
        expect(await refusal(depth)).toContain('nested more than 100 levels deep');
    },
  );

  test("from Jepsen is refused if an entry's type is an object without a text", async () => {
    const entries = ['"invoke"', '{"toString":1}'].map((type) => `{"type":${type},"process":0,"f":"read"}`);
    expect(await refusalOf(['check', 'input'], entries.join('\n'))).toContain('line 2: `type` must be');
  });

  test('in EDN may have a long string, but no long word', async () => {
    const read = (value: string): string => `{:type :invoke :process 0 :f :read :value ${value}}`;
    expect(await refusalOf(['check', 'input'], read(`"${'a'.repeat(9000)}"`))).not.toContain('the limit');
    expect(await refusalOf(['check', 'input'], read('a'.repeat(1e6)))).toContain('a word has more than 1000');
  });

  test.for(['\n{"arg":"', '\n[{"arg":"'])(
    'is refused before the end of an endless operation: %j',
    (start) => {
      const reader = new HistoryReader(formatNamed('kv') as SomeFormat);
      const piece = 'a'.repeat(HISTORY_LIMITS.operationCharacters / 2);
      reader.push(start + piece);
      expect(() => reader.push(piece)).toThrow('Line 2: an operation has more than 16000000 characters');
    },
  );

  test('is refused if a string of a million escaped quotes is never closed', async () => {
    const line = `{"call":1234567890123456789,"arg":"${'\\"'.repeat(1e6)}`;
    expect(await refusalOf(['check', 'input'], line)).toContain('line 1: not a JSON object');
  });
});

describe('a run', () => {
  const runWith = (fields: string): string =>
    `{"version":"lockstep-run/1","lab":"raft","test":"raft/E/worlds","seed":"1",${fields}}`;
  const linkWith = (json: string): string =>
    `https://course.example/#/run/${deflateRawSync(json).toString('base64url')}`;

  test('is refused if it is nested too deep, as a shared file, a link or a failure file', async () => {
    const deep = runWith(`"plan":${nested(100_000)}`);
    const limit = 'is nested more than 500 levels deep';
    expect(await refusalOf(['replay', 'input'], deep)).toContain(limit);
    expect(await refusalOf(['replay', linkWith(deep)])).toContain(limit);
    expect(await refusalOf(['replay', 'input'], deep.replace('-run/', '-failure/'))).toContain(limit);
  });

  test('is refused if it has millions of values', async () => {
    const wide = runWith(`"plan":[${'0,'.repeat(2e6)}0]`);
    expect(await refusalOf(['replay', 'input'], wide)).toContain('has more than 2000000 values');
  });

  test.for(['replay', 'view'])('is refused by %s if its file is too large', async (command) => {
    expect(await refusalOf([command, 'input'], '', 65 << 20)).toContain('is larger than 64 MiB');
  });

  test('is refused if its link unpacks to too much', async () => {
    const link = linkWith(runWith(`"plan":"${'a'.repeat(17 << 20)}"`));
    expect(await refusalOf(['replay', link])).toContain('The link unpacks to more than 16 MiB');
  });

  test("is refused if its plan isn't one of its test", async () => {
    expect(await refusalOf(['replay', 'input'], runWith('"plan":{}'))).toContain("doesn't fit raft/E/worlds");
  });

  test("is refused if its files can't be written", async () => {
    const refusal = (paths: readonly string[]): Promise<string> =>
      refusalOf(['replay', 'input'], runWith(`"files":{${paths.map((path) => `"${path}":""`).join()}}`));
    expect(await refusal([`${'a'.repeat(300)}.ts`])).toContain("can't exist on this machine");
    expect(await refusal(['a.ts', 'a.ts/b.ts'])).toContain("can't exist on this machine");
    expect(await refusal(['a.ts/b.ts', 'a.ts'])).toContain("can't exist on this machine");
    expect(await refusal(Array.from({ length: 2001 }, (_, i) => `${i}.ts`))).toContain(
      'more than 2000 files',
    );
  });
});

describe("a teacher's file", () => {
  const SETTINGS = 'version: lockstep-grading/1\nlabs: { raft: {} }\nsecret: none\n';
  const CLASS = { 'grading.yaml': SETTINGS, 'class/ann/raft.ts': '', 'class/bo/raft.ts': '' };

  /** Grades a class beside one more file, which must stay as it is. */
  async function refusalWith(name: string, text: string, size = text.length): Promise<string> {
    const cwd = makeFolder({ ...CLASS, [name]: text });
    truncateSync(join(cwd, name), size);
    const { status, err } = await lockstep(['grade', 'class', '--config', 'grading.yaml', '--out', 'out'], {
      cwd,
    });
    expect(status, err).toBe(2);
    expect(statSync(join(cwd, name)).size).toBe(size);
    return err.replace(/\s+/g, ' ');
  }

  test.for([
    ['out/results.json', 512],
    ['grading.lock.json', 64],
  ] as const)('%s is refused if it is larger than %i MiB or nested too deep', async ([name, mib]) => {
    // Without a version, `grade` would refuse the results as a foreign file.
    const start = '{"version": "lockstep-results/1", "rest": ';
    expect(await refusalWith(name, start, (mib << 20) + 1)).toContain(`is larger than ${mib} MiB`);
    expect(await refusalWith(name, `${start}${nested(501)}}`)).toContain(
      'is nested more than 500 levels deep',
    );
  });

  test.for(['grading.yaml', 'class/submission_metadata.yml'])(
    '%s is refused if it is nested too deep',
    async (name) => {
      for (const text of [nested(101), nested(100_000), '- '.repeat(100_000)])
        expect(await refusalWith(name, text)).toContain('is nested more than 100 levels deep');
    },
  );

  test('may have 100 levels of YAML', async () => {
    expect(await refusalWith('grading.yaml', nested(100))).toContain('expected settings');
  });

  test('with a bug is refused if it is too large', async () => {
    const refusal = await refusalOf(['test', 'raft', '--patch', 'input'], '', 2 << 20);
    expect(refusal).toContain('is larger than 1 MiB, the limit for a bug file');
  });
});

describe('a guest program', () => {
  test('is refused if its image is too large', async () => {
    expect(await refusalOf(['guest', 'run', 'input'], '', 257 << 20)).toContain('is larger than 256 MiB');
  });

  test('is refused if it asks for too much memory', async () => {
    expect(await refusalOf(['guest', 'run', 'input', '--memory', '2097152'])).toContain('up to 1073741824');
  });
});

test('the command line exits after an internal error, although a timer is still running', async () => {
  const cwd = makeFolder({
    history: '{"client":1,"op":"get","out":"","call":1,"ret":2}',
    'fault.cjs': `const { stringify } = JSON;
      JSON.stringify = (value, ...rest) => {
        if (value?.verdict !== 'linearizable') return stringify(value, ...rest);
        setInterval(() => {}, 1000);
        throw new Error('a planted fault');
      };`,
  });
  const env = { NODE_OPTIONS: `--require ${JSON.stringify(join(cwd, 'fault.cjs'))}` };
  const { status, err } = await lockstepProcess(['check', 'history', '--json'], { cwd, env });
  expect(err).toContain('a planted fault');
  expect(status).toBe(3);
  expect(readFileSync(join(cwd, '.lockstep/fault.txt'), 'utf8')).toContain('a planted fault');
});
