import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { lockstep, makeFolder, ROOT, type Outcome } from './run-cli.ts';

const EXAMPLE = join(ROOT, 'examples/submissions/raft/async-loops');
const TEST = 'raft/A/initial-election';
const FILE = '.lockstep/failures/raft-A-initial-election-1.json';

/** A server that wins an election goes on to the next term. */
const SLIP = [
  '    this.#onLeader?.(term);',
  '    this.#onLeader?.(term);\n    this.#state.enterTerm(term + 1);',
] as const;

let failed = '';
let report = '';

beforeAll(async () => {
  failed = makeFolder();
  cpSync(EXAMPLE, join(failed, 'impl'), { recursive: true });
  const path = join(failed, 'impl/raft.ts');
  writeFileSync(path, readFileSync(path, 'utf8').replace(...SLIP));
  ({ out: report } = await lockstep(['replay', TEST, '--impl', 'impl'], { cwd: failed }));
});

function replay(words: string, cwd = failed): Promise<Outcome> {
  return lockstep(['replay', ...words.split(' ')], { cwd, env: { COLUMNS: '80' } });
}

describe('replay --field', () => {
  test('lists each change with its values, line, caller and function, within 80 columns', async () => {
    const { status, out } = await replay(`${FILE} --field this.TERM`);
    expect(out).toMatch(/\d\.\d\d {2}n\d {2}term 1 → 2 +state\.ts:\d+ ← raft\.ts:\d+\n/);
    expect(out).toMatch(/#becomeLeader \(raft\.ts\)\n.*enterTerm\(term \+ 1\)/);
    expect(out).toContain('the same as when it was recorded');
    expect(out.split('\n').filter((line) => line.length > 80)).toEqual([]);
    expect(status).toBe(1);
  });

  test('marks the crashes of one node in a passing run, and says how to see what it leaves out', async () => {
    const { status, out } = await replay(
      'raft/C/persist-1 --impl impl --field votedFor --node n3 --last 2',
      fixed(),
    );
    expect(out).toMatch(/n3 {2}crashes\n.*n3 {2}restarts\n/);
    expect(out).not.toMatch(/ n[12] /);
    expect(out).toMatch(/the last 2 of (\d+) changes\.\n.* --to [\d.]+ms or --last \1\./);
    expect(status).toBe(0);
  });

  test('says which read a value came from after a restart, and which line wrote it', async () => {
    const { out } = await replay('raft/C/persist-1 --impl impl --field term --node n3 --to 1s', fixed());
    expect(out.replace(/\s+/g, ' ')).toMatch(
      /n3 reads "raft\/vote" = .*, written at [\d.]+ ms \(disk-writer/,
    );
  });

  test("lists the lab's states for code without lines", async () => {
    expect((await replay(`${TEST} --reference --field term`)).out).toMatch(/no\s+lines[^]*raft\/term 0 → 1/);
  });

  test('warns of what it can miss only if the field holds objects', async () => {
    expect((await replay(`${FILE} --field state`)).out).toMatch(/state\.term 1 → 2[^]*can miss a change/);
    expect((await replay(`${FILE} --field term`)).out).not.toContain('can miss');
  });

  test('offers no range that would show the same changes again', async () => {
    expect((await replay(`${FILE} --field term --last 1`)).out).toMatch(/For the rest, add --last \d+\./);
  });

  test.each([
    ['--field trem', /no field trem\. It recorded these: .*\bterm,\s/s],
    ['--field term --node s1', /no node s1\. Its nodes are n1, n2, n3\./],
  ])('with %s, names the choices', async (words, message) => {
    expect(await replay(`${FILE} ${words}`)).toMatchObject({
      status: 2,
      err: expect.stringMatching(message),
    });
  });

  test("uses the saved code if the folder is gone, and else the file's own changes with a warning", async () => {
    const cwd = makeFolder();
    cpSync(join(failed, '.lockstep'), join(cwd, '.lockstep'), { recursive: true });
    expect((await replay(`${FILE} --field term`, cwd)).out).toContain('term 1 → 2');
    rmSync(join(cwd, '.lockstep/failures/code'), { recursive: true });
    expect((await replay(`${FILE} --field term`, cwd)).out).toMatch(/this list has gaps[^]*term \? → \d/);
  });
});

test('a report whose wrong step changed the named value offers the command that lists it', async () => {
  const [, name = '', node = ''] = /History .* --field (\S+) --node (\S+)\n/.exec(report) ?? [];
  expect(report).toContain(`${node} changed ${name} `);
  expect((await replay(`${FILE} --field ${name} --node ${node}`)).out).toContain(`${node}  ${name} `);
});

test("a range shows each message's sender and each step's changes", async () => {
  const { out } = await replay(`${FILE} --to 2s --node n1`);
  const range = out.slice(out.indexOf('From 0 ms')).replace(/[\s│]+/g, ' ');
  expect(range).toMatch(/requestVote \{[^}]*\} raft\.ts:\d+/);
  expect(range).toMatch(/n1 term 0 → 1 state\.ts:\d+ ← raft\.ts:\d+/);
  expect(range).toMatch(/n1 reads "raft\/vote" from its disk, and finds nothing state\.ts:\d+/);
  expect(range).toMatch(/n1 writes "raft\/vote" = \[1, "n\d"\] to its disk disk-writer\.ts:\d+/);
  expect(range).not.toMatch(/n2 term|n2→n3/);
});

test('a range says so if it has no lines', async () => {
  expect((await replay(`${TEST} --reference --to 1s`)).out).toContain('This list has no lines or changes.');
});

function fixed(): string {
  const cwd = makeFolder();
  cpSync(EXAMPLE, join(cwd, 'impl'), { recursive: true });
  return cwd;
}
