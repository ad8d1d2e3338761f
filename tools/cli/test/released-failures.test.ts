import { parseFailure, type Failure } from '@lockstep/test-harness/trace';
import { appendFileSync, cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { gunzipSync, inflateRawSync } from 'node:zlib';
import { entriesSync, extract } from 'tar';
import { describe, expect, test } from 'vitest';
import { needGo } from '../../go/test/example.ts';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

/** Failure files as each release wrote them, and the code that failed. Never regenerate or edit them. */
const RELEASED = join(ROOT, 'tools/cli/test/fixtures/released-failures');

const FILE = 'failure.json';
const STORED = "This is the stored record, because its run can't be repeated.";

/** A sentence's id or data, where its text should be. */
const RAW = /\[object |\b(?:world|trace|explain|follow|store|history|gone)\/[a-z]/;

function read(path: string): string {
  const bytes = readFileSync(path);
  return (path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString();
}

function textsIn(path: string): [name: string, text: string][] {
  const name = relative(ROOT, path);
  if (/\.json(\.gz)?$/.test(path)) return [[name, read(path)]];
  if (!path.endsWith('.tgz')) return [];
  const entries = entriesSync(readFileSync(path), { filter: (entry) => entry.endsWith('.json') });
  return Array.from(entries, (entry) => [`${name}/${entry.path}`, entry.text()]);
}

/** Every failure file among the samples of stored data, including those in classes, terms and work folders. */
const SAMPLES = ['cli', 'grader', 'editions']
  .map((tool) => join(ROOT, 'tools', tool, 'test/fixtures'))
  .flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => path.startsWith('released-'))
      .flatMap((path) => textsIn(join(folder, path))),
  )
  .filter(([, text]) => /^\{\s*"version": ?"lockstep-failure\//.test(text));

/** Returns the failure in one of the samples in {@link RELEASED}. */
function sample(name: string): string {
  const [, text] = SAMPLES.find(([path]) => path.includes(join('released-failures', name))) ?? [];
  if (text === undefined) throw new Error(`There is no sample ${name}.`);
  return text;
}

function edited(text: string, changes: Partial<Failure> | object): string {
  return JSON.stringify({ ...(JSON.parse(text) as object), ...changes });
}

const WITHOUT_CODE = { source: { kind: 'folder', path: 'gone' } } as const;

function pageData(cwd: string): string {
  const [, data = ''] = /id="data">(.*?)</.exec(readFileSync(join(cwd, 'page.html'), 'utf8')) ?? [];
  return inflateRawSync(Buffer.from(data, 'base64')).toString();
}

/** Opens a failure without its code, in the terminal and as a page. */
async function open(text: string, ...flags: string[]): Promise<{ terminal: string; page: string }> {
  const cwd = makeFolder({ [FILE]: edited(text, WITHOUT_CODE) });
  const replayed = await lockstep(['replay', FILE, ...flags], { cwd });
  const viewed = await lockstep(['view', FILE, '--out', 'page.html', ...flags], { cwd });
  expect([replayed.status, viewed.status], replayed.err + viewed.err).toEqual([4, 0]);
  return { terminal: replayed.out.replaceAll(/\s+/g, ' '), page: pageData(cwd) };
}

async function unpack(name: string): Promise<string> {
  const cwd = makeFolder();
  await extract({ file: join(RELEASED, name), cwd });
  return cwd;
}

test('the samples cover the first release, 1.9.0 and 2.0.0', () => {
  const names = SAMPLES.map(([name]) => name).join();
  const releases = ['cd46579-raft', '1.9.0-raft.tgz', '1.9.0-go-raft', '2.0.0-raft.tgz'];
  for (const name of [...releases, 'released-class', 'released-work']) expect(names).toContain(name);
});

describe.each(SAMPLES)('the stored failure %s', (_, text) => {
  const { revision: __, verdict, phrases, ...stored } = JSON.parse(text) as Failure;

  test('is read whole', () => {
    const failure = parseFailure(text);
    expect(failure).toMatchObject({ ...stored, verdict: { message: verdict.message, atMs: verdict.atMs } });
    expect(failure.phrases?.map(([english]) => english)).toEqual(phrases?.map(([english]) => english));
    expect(failure.verdict.explanation?.details).toEqual(verdict.explanation?.details);
    expect(failure.trace?.events.filter(({ message, phrase }) => message && !phrase) ?? []).toEqual([]);
    expect(parseFailure(JSON.stringify(failure))).toEqual(failure);
  });

  test('opens in the terminal and as a page', async () => {
    const { terminal, page } = await open(text);
    expect(terminal).toContain(`${stored.test.id}, seed `);
    expect(terminal).toContain(STORED);
    expect(terminal).not.toMatch(RAW);
    expect(page).toContain(JSON.stringify(verdict.message));
    expect(page).toContain(STORED);
  });

  test('opens in Chinese', { tags: 'ci' }, async () => {
    expect((await open(text, '--lang', 'zh-CN')).terminal).not.toMatch(RAW);
  });
});

test.each([
  ['de04aba-primary-backup', 'seed 1: split brain'],
  ['cd46579-raft', 'seed 1: conflicting leaders'],
  ['6ab7c56d-raft-profile', '160%'],
  ['dc8a5375-raft-lines', 'standing in term 2'],
  ['dc8a5375-kv-lines', 'took effect twice'],
  ['758fe48d4-kv-lines', 'took effect twice'],
  ['56dda278-go-raft', 'claims to be the leader of term'],
  ['56dda278-go-kvsrv', 'has acquired the lock'],
  ['56dda278-go-mapreduce', 'The output lacks'],
  ['56dda278-go-shardkv-2024', 'but an earlier Query returned'],
  ['56dda278-go-shardkv-2025', 'read the value of a rejected write'],
  ['1.9.0-raft-bound', 'seed 1: too many calls'],
  ['1.9.0-go-raft', 'voted for both'],
  ['2.0.0-raft', 'n2 voted for both n1 and n3 in term 1'],
])('the record of %s says "%s"', async (name, words) => {
  const { terminal, page } = await open(sample(name));
  expect(terminal).toContain(words);
  expect(page).toContain(words.replace('seed 1: ', ''));
});

test.each([
  ['5d3e282a-raft-film', 'its pictures', '"frames":[{'],
  ['dc8a5375-raft-lines', 'its code', 'if (term === this.currentTerm) return;'],
  ['758fe48d4-kv-lines', 'its code', 'entries.set(key, { value: newValue, version });'],
  ['2.0.0-raft', 'its code', 'return { term: this.currentTerm, voteGranted };'],
])('the page of %s has %s', async (name, _, data) => {
  expect((await open(sample(name))).page).toContain(data);
});

describe.each([
  ['are gone', /"id": ?"(?=[\w-]+\/[^"]*",\s*"values")/g, '"id": "gone/'],
  ['have other values', /"values": ?\{\s*"/g, '"values": {"other '],
])('a failure whose sentences %s', (_, pattern, replacement) => {
  test.each(['en', 'zh-CN'])('falls back on its stored English, with --lang %s', async (language) => {
    const text = sample('1.9.0-raft.tgz').replaceAll(pattern, replacement);
    const { terminal, page } = await open(text, '--lang', language);
    for (const shown of [terminal, page]) expect(shown).toContain('claims to be the leader of term 1');
    expect(terminal).not.toMatch(RAW);
  });
});

describe('a failure of 1.9.0 whose code is still there', () => {
  const file = '.lockstep/failures/raft-A-initial-election-1.json';
  const run = async (command: string, ...flags: string[]) =>
    lockstep([command, file, ...flags], { cwd: await unpack('1.9.0-raft.tgz') });

  test.each([[[]], [['--recorded']]])(
    'shows its record, and how the new run ends, with %j',
    async (flags) => {
      const { status, out, err } = await run('replay', ...flags);
      expect(err).toBe('An earlier version of Lockstep recorded the failure, so runs may differ.\n');
      expect(out).toContain(STORED);
      expect(out).toContain('now give another run, which fails too: conflicting leaders');
      expect(out).toContain(`${[file, ...flags].join(' ')} --rerun`);
      expect(status).toBe(1);
    },
  );

  test.each(['--rerun', '--logs', '--field=isLeader'])(
    'shows the new run with %s, and says so',
    async (flag) => {
      const { status, out } = await run('replay', flag);
      expect([status, out]).toEqual([
        1,
        expect.stringContaining('This is a new run, not the one in the file.'),
      ]);
      expect(out).not.toContain(STORED);
    },
  );

  test('has a page of its record, or of the new run with --rerun', async () => {
    const cwd = await unpack('1.9.0-raft.tgz');
    const view = (...flags: string[]) => lockstep(['view', file, '--out', 'page.html', ...flags], { cwd });
    expect((await view()).out).toContain('The page shows the stored record');
    expect(pageData(cwd)).toContain(STORED);
    expect((await view('--rerun')).out).toContain('This is a new run');
    expect(pageData(cwd)).not.toContain(STORED);
  });

  test('runs the new code after an edit', async () => {
    const cwd = await unpack('1.9.0-raft.tgz');
    appendFileSync(join(cwd, 'mine/raft.ts'), '// An edit.\n');
    const { out, err } = await lockstep(['replay', file], { cwd });
    expect(err).toContain('The code has changed');
    expect(out).toContain('This is a new run, not the one in the file.');
  });

  test("shows its record if that code doesn't build", async () => {
    const cwd = await unpack('1.9.0-raft.tgz');
    appendFileSync(join(cwd, 'mine/raft.ts'), 'const = ;\n');
    const { status, out } = await lockstep(['replay', file], { cwd });
    expect([status, out]).toEqual([4, expect.stringContaining(STORED)]);
  });
});

// `lockstep test raft --impl mine --test A/two-candidates --seed 1` wrote it. That Raft doesn't record its votes.
describe('a failure of 2.0.0', () => {
  const file = '.lockstep/failures/raft-A-two-candidates-1.json';

  test('fails again on its code, which counts as unchanged', async () => {
    const { status, out, err } = await lockstep(['replay', file], { cwd: await unpack('2.0.0-raft.tgz') });
    expect([status, out]).toEqual([1, expect.stringContaining('n2 voted for both n1 and n3 in term 1')]);
    expect(err).not.toContain('The code has changed');
  });

  test('fails on the program that 2.0.0 compiled, after the student has fixed the code', async () => {
    const cwd = await unpack('2.0.0-raft.tgz');
    cpSync(join(ROOT, 'tools/grader/test/fixtures/handed-in/okhan'), join(cwd, 'mine'), { recursive: true });
    const { status, out } = await lockstep(['replay', file, '--recorded', '--rerun'], { cwd });
    expect([status, out]).toEqual([1, expect.stringContaining('seed 1: conflicting leaders')]);
    expect(out).not.toContain(STORED);
  });
});

describe('a failure whose test is gone', () => {
  // The start of today's raft/A/initial-election, which must not run instead.
  const gone = { id: 'raft/A/initial', title: '', about: '' };
  const folder = async (): Promise<string> => {
    const cwd = makeFolder({ [FILE]: edited(sample('1.9.0-raft.tgz'), { test: gone }) });
    await extract({ file: join(RELEASED, '1.9.0-raft.tgz'), cwd });
    return cwd;
  };

  test('shows its record, even if the user names the code', async () => {
    const { status, out, err } = await lockstep(['replay', FILE, '--impl', 'mine'], { cwd: await folder() });
    expect(err).toContain('The test raft/A/initial no longer exists.');
    expect([status, out]).toEqual([4, expect.stringContaining(STORED)]);
  });

  test("lists a field's stored changes", async () => {
    const { out } = await lockstep(['replay', FILE, '--field', 'isLeader'], { cwd: await folder() });
    expect(out).toMatch(/this list has gaps.*isLeader \? → true/s);
  });

  test.each([
    ['replay', '--shrink'],
    ['replay', '--rerun'],
    ['view', '--serve'],
  ])('is refused by %s %s, which needs a run', async (command, flag) => {
    const { status, err } = await lockstep([command, FILE, flag], { cwd: await folder() });
    expect([status, err]).toEqual([2, expect.stringContaining('no longer exists')]);
  });
});

test("a failure of our reference shows its record if today's run passes", async () => {
  const cwd = makeFolder({ [FILE]: edited(sample('1.9.0-raft.tgz'), { source: { kind: 'reference' } }) });
  const { status, out, err } = await lockstep(['replay', FILE], { cwd });
  expect(err).not.toContain('The code has changed');
  expect([status, out]).toEqual([4, expect.stringMatching(/stored record.*another run, which passes/s)]);
});

test("a failure shows its record if today's test can't use its plan", async () => {
  const test = { id: 'raft/E/worlds', title: '', about: '' };
  const changes = { source: { kind: 'reference' }, test, plan: { of: 'another kind' } };
  const cwd = makeFolder({ [FILE]: edited(sample('1.9.0-raft.tgz'), changes) });
  const { status, out, err } = await lockstep(['replay', FILE], { cwd });
  expect(err).toContain("This version of the test can't repeat the stored run.");
  expect([status, out]).toEqual([4, expect.stringContaining(STORED)]);
});

test("a missed bound of 1.9.0 has the name that today's run gives it", { tags: 'ci' }, async () => {
  const text = sample('1.9.0-raft-bound');
  expect(text).toContain('"property": "calls for each of many commands"');
  const patch = join(ROOT, 'labs/raft/bugs/one-entry-per-message.json');
  const args = ['test', 'raft', '--patch', patch, '--test', 'E/busy-costs', '--seed', '1'];
  const cwd = makeFolder();
  await lockstep(args, { cwd });
  const now = parseFailure(read(join(cwd, '.lockstep/failures/raft-E-busy-costs-1.json')));
  const { property, phrase } = parseFailure(text).verdict;
  expect(now.verdict).toMatchObject({ property, phrase });
});

test('a failure that ad442e77 remembered is repeated after a fix, and fails on its stored code', async () => {
  const cwd = await unpack('ad442e77-remembered.tgz');
  cpSync(join(ROOT, 'tools/grader/test/fixtures/handed-in/okhan'), join(cwd, 'mine'), { recursive: true });
  const args = ['test', 'raft', '--impl', 'mine', '--test', 'A/many-elections', '--minutes', '0'];
  expect((await lockstep(args, { cwd })).out).toMatch(/seed 133.*That pass may be luck/s);
  const file = '.lockstep/failures/raft-A-many-elections-133.json';
  expect((await lockstep(['replay', file, '--recorded'], { cwd })).status).toBe(1);
});

test('a link that the site of 1.9.0 shared opens as a run', async () => {
  const cwd = makeFolder();
  const { status, out } = await lockstep(['replay', join(ROOT, 'tools/site/test/samples/link-1.9.0.txt')], {
    cwd,
  });
  expect([status, out]).toEqual([1, expect.stringMatching(/✗ \S+, seed \w+: /)]);
  expect(existsSync(join(cwd, '.lockstep/shared'))).toBe(true);
});

describe('a failure in Go', () => {
  const text = sample('1.9.0-go-raft');

  test('shows its record until its code changes', { tags: 'ci' }, async (context) => {
    needGo(context);
    const cwd = makeFolder({ [FILE]: text });
    cpSync(join(RELEASED, 'unsaved-vote'), join(cwd, 'mine'), { recursive: true });
    const { status, out, err } = await lockstep(['replay', FILE], { cwd });
    expect([status, out]).toEqual([1, expect.stringMatching(/voted for both.*stored record.*fails too/s)]);
    expect(err).not.toContain('The code has changed');
    appendFileSync(join(cwd, 'mine/raft1/raft.go'), '// An edit.\n');
    expect((await lockstep(['replay', FILE], { cwd })).err).toContain('The code has changed');
  });

  test("doesn't run a program that another version has compiled", async () => {
    const { name, hash } = parseFailure(text).implementation;
    const program = JSON.stringify({ name, hash, js: 'module.exports = {};', map: '' });
    const cwd = makeFolder({ [FILE]: text, [`code/${hash}.json`]: program });
    const { status, out, err } = await lockstep(['replay', FILE, '--recorded'], { cwd });
    expect(err).toContain('Another version of Lockstep compiled the code that failed.');
    expect([status, out]).toEqual([4, expect.stringContaining(STORED)]);
  });
});
