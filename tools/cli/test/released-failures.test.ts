import { parseFailure } from '@lockstep/test-harness/trace';
import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, inflateRawSync } from 'node:zlib';
import { extract } from 'tar';
import { describe, expect, test } from 'vitest';
import { needGo } from '../../go/test/example.ts';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

/** Failure files as each release wrote them, and the code that failed. Never regenerate or edit them. */
const RELEASED = join(ROOT, 'tools/cli/test/fixtures/released-failures');

function pageData(file: string): string {
  const [, data = ''] = /id="data">(.*?)</.exec(readFileSync(file, 'utf8')) ?? [];
  return inflateRawSync(Buffer.from(data, 'base64')).toString();
}

async function unpack(sample: string): Promise<string> {
  const cwd = makeFolder();
  await extract({ file: join(RELEASED, sample), cwd });
  return cwd;
}

/** Checks that reading a sample's failure loses nothing. Returns the data of its page, made without its code. */
async function openWhole(sample: string): Promise<string> {
  const text = readFileSync(join(await unpack(sample), 'failure.json'), 'utf8');
  const stored = { ...(JSON.parse(text) as object), revision: expect.any(Number) as unknown };
  expect(parseFailure(text)).toMatchObject(stored);
  const cwd = makeFolder({ 'failure.json': text });
  await lockstep(['view', 'failure.json', '--out', 'page.html'], { cwd });
  return pageData(join(cwd, 'page.html'));
}

describe.each([
  ['de04aba-primary-backup.json', 'f7a14141923bd624', 'split brain'],
  ['cd46579-raft.json', 'f1afb6f82df03fb0', 'conflicting leaders'],
  ['eecf59b6-primary-backup.json', 'f7a14141923bd624', 'split brain'],
])('the stored failure %s', (file, hash, name) => {
  test('opens, and replays with its hash', async () => {
    const cwd = makeFolder();
    cpSync(RELEASED, cwd, { recursive: true });
    expect(readFileSync(join(cwd, file), 'utf8')).toContain(hash);
    const { status, out } = await lockstep(['replay', file], { cwd });
    expect(out).toContain(`seed 1: ${name}`);
    expect(out).toContain(`Trace hash: ${hash}, the same`);
    expect(status).toBe(1);
  });
});

describe.each([
  {
    name: 'a film',
    file: '5d3e282a-raft-film.json.gz',
    has: { film: { frames: expect.any(Array) as unknown } },
  },
  { name: 'no trace', file: '5d3e282a-raft-no-trace.json', has: { trace: null } },
])('the failure with $name that 5d3e282a stored', ({ file, has }) => {
  const bytes = readFileSync(join(RELEASED, file));
  const text = (file.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString();

  test('opens whole', () => {
    const stored = { ...(JSON.parse(text) as object), revision: expect.any(Number) as unknown };
    expect(stored).toMatchObject(has);
    expect(parseFailure(text)).toMatchObject(stored);
  });

  test('replays with its hash, and has a page with a picture', async () => {
    const cwd = makeFolder({ 'failure.json': text });
    cpSync(join(RELEASED, 'no-votes'), join(cwd, 'no-votes'), { recursive: true });
    const { status, out } = await lockstep(['replay', 'failure.json'], { cwd });
    expect([status, out]).toEqual([1, expect.stringContaining('Trace hash: f1afb6f82df03fb0, the same')]);
    await lockstep(['view', 'failure.json', '--out', 'page.html'], { cwd });
    expect(pageData(join(cwd, 'page.html'))).toContain('"frames":[{');
  });
});

describe('the failure with a profile that 6ab7c56d stored', () => {
  const text = gunzipSync(readFileSync(join(RELEASED, '6ab7c56d-raft-profile.json.gz'))).toString();

  test('opens whole, and has a page with the profile without its code', async () => {
    const stored = { ...(JSON.parse(text) as object), revision: expect.any(Number) as unknown };
    expect(parseFailure(text)).toMatchObject(stored);
    const cwd = makeFolder({ 'failure.json': text });
    await lockstep(['view', 'failure.json', '--out', 'page.html'], { cwd });
    expect(pageData(join(cwd, 'page.html'))).toContain('160%');
  });

  test('replays with its hash', async () => {
    const cwd = makeFolder({ 'failure.json': text });
    cpSync(join(ROOT, 'tools/grader/test/fixtures/handed-in/okhan'), join(cwd, 'hasty'), { recursive: true });
    const raft = join(cwd, 'hasty/raft.ts');
    writeFileSync(raft, readFileSync(raft, 'utf8').replace('HEARTBEAT_MS = 120', 'HEARTBEAT_MS = 20'));
    const { status, out } = await lockstep(['replay', 'failure.json'], { cwd });
    expect([status, out]).toEqual([1, expect.stringContaining('Trace hash: 49728befa9622ba9, the same')]);
    expect(out).toMatch(/raft\.appendEntries +raft\.ts:352 +48 +160%/);
  });
});

test('a stored failure in Go opens, and its replay finds the same bug', { tags: 'ci' }, async (context) => {
  needGo(context);
  const cwd = makeFolder();
  cpSync(RELEASED, cwd, { recursive: true });
  writeFileSync(join(cwd, 'go.json'), gunzipSync(readFileSync(join(cwd, '663d50af-go-raft.json.gz'))));
  const { status, out, err } = await lockstep(['replay', 'go.json'], { cwd });
  expect([status, out]).toEqual([1, expect.stringContaining('voted for both')]);
  expect(err).not.toContain('The code has changed');
  appendFileSync(join(cwd, 'unsaved-vote/raft1/raft.go'), '// An edit.\n');
  expect((await lockstep(['replay', 'go.json'], { cwd })).err).toContain('The code has changed');
});

describe.each([
  { name: 'raft', edition: 2025, message: 'claims to be the leader of term' },
  { name: 'kvsrv', edition: 2025, message: 'has acquired the lock' },
  { name: 'mapreduce', edition: 2025, message: 'The output lacks' },
  { name: 'shardkv-2024', edition: 2024, message: 'but an earlier Query returned' },
  { name: 'shardkv-2025', edition: 2025, message: 'read the value of a rejected write' },
])('the failure of $name in Go that 56dda278 stored', ({ name, edition, message }) => {
  const text = gunzipSync(readFileSync(join(RELEASED, `56dda278-go-${name}.json.gz`))).toString();

  test('opens whole, and has a page without its code', async () => {
    // Reading a file upgrades it to the current revision.
    const stored = { ...(JSON.parse(text) as object), revision: expect.any(Number) as unknown };
    expect(parseFailure(text)).toMatchObject(stored);
    const cwd = makeFolder({ 'go.json': text });
    const { status, err } = await lockstep(['view', 'go.json', '--out', 'page.html'], { cwd });
    expect(status, err).toBe(0);
    expect(pageData(join(cwd, 'page.html'))).toContain(message);
  });

  test('finds the same bug in a replay', { tags: 'full' }, async (context) => {
    needGo(context);
    const cwd = makeFolder({ 'go.json': text });
    cpSync(join(ROOT, `tools/grader/test/fixtures/released-class-56dda278-go-${edition}`), cwd, {
      recursive: true,
    });
    const { status, out, err } = await lockstep(['replay', 'go.json'], { cwd });
    expect([status, out.replaceAll(/\s+/g, ' ')]).toEqual([1, expect.stringContaining(message)]);
    expect(err).not.toContain('The code has changed');
  });
});

test('a failure that 6ab7c56d stored replays on the clerk and the Raft of that release', async () => {
  const cwd = makeFolder();
  cpSync(RELEASED, cwd, { recursive: true });
  writeFileSync(join(cwd, 'kv.json'), gunzipSync(readFileSync(join(cwd, '6ab7c56d-kv-references.json.gz'))));
  const { status, out } = await lockstep(['replay', 'kv.json'], { cwd });
  expect([status, out]).toEqual([1, expect.stringContaining('Trace hash: 686ba8171bc2b97f, the same')]);
});

test('a failure that ad442e77 remembered is repeated after a fix, and replays on its stored code', async () => {
  const cwd = await unpack('ad442e77-remembered.tgz');
  cpSync(join(ROOT, 'tools/grader/test/fixtures/handed-in/okhan'), join(cwd, 'mine'), { recursive: true });
  const args = ['test', 'raft', '--impl', 'mine', '--test', 'A/many-elections', '--minutes', '0'];
  expect((await lockstep(args, { cwd })).out).toMatch(/seed 133.*That pass may be luck/s);
  const file = '.lockstep/failures/raft-A-many-elections-133.json';
  const { status, out } = await lockstep(['replay', file, '--recorded'], { cwd });
  expect([status, out]).toEqual([1, expect.stringMatching(/Trace hash: \w+, the same/)]);
});

describe('the failure with lines, recorded changes and prints that dc8a5375 stored', () => {
  const sample = 'dc8a5375-raft-lines.tgz';

  test('opens whole, and has a page without its code', async () => {
    const page = await openWhole(sample);
    expect(page).toContain('standing in term 2');
    expect(page).toContain('if (term === this.currentTerm) return;');
  });

  test('replays with its hash, and shows the same change and prints', async () => {
    const { status, out } = await lockstep(['replay', 'failure.json'], { cwd: await unpack(sample) });
    expect([status, out]).toEqual([1, expect.stringContaining('Trace hash: 6f5162c30d23fc8f, the same')]);
    expect(out).toMatch(/currentTerm 2 → 1 \(\S*raft\.ts:142/);
    expect(out).toContain('standing in term 2');
  });
});

// Both ran on our Raft, so a change to its timing or its messages would break their replays.
describe.each([
  { release: 'dc8a5375', line: 56, code: "value: kind === 'append' ? old.value + value : value" },
  { release: '758fe48d4', line: 70, code: 'entries.set(key, { value: newValue, version });' },
])("the store's failure with lines and recorded changes that $release stored", ({ release, line, code }) => {
  const sample = `${release}-kv-lines.tgz`;

  test('opens whole, and has a page without its code', async () => {
    const page = await openWhole(sample);
    expect(page).toContain('took effect twice');
    expect(page).toContain(code);
  });

  test('replays with its hash, and shows the same change', async () => {
    const { status, out } = await lockstep(['replay', 'failure.json'], { cwd: await unpack(sample) });
    expect([status, out]).toEqual([1, expect.stringContaining('Trace hash: 5463f731844344a7, the same')]);
    expect(out).toMatch(RegExp(`entries\\["k2"\\] = [^(]*\\(\\S*store\\.ts:${line}\\b`));
  });
});
