import { RACE_VARIABLE, type Row } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { go } from '../src/index.ts';
import { RunOrder } from '../src/races/messages.ts';
import { RaceWatcher } from '../src/races/watcher.ts';
import { Machine } from '../src/run/machine.ts';
import { INPUT } from '../src/run/protocol.ts';
import { needGo, outcomes, PACKAGE, placeOf, planted, rowsIn, type Edit } from './example.ts';

const fixture = (name: string): string => readFileSync(join(PACKAGE, 'test/fixtures/races', name), 'utf8');
const CASES = fixture('cases.go');
const namesOf = (kind: string): string[] => CASES.match(new RegExp(`(?<=^\\t")${kind}: [^"]+`, 'gm')) ?? [];
let building: Promise<string> | undefined;

async function buildCases(...more: Edit[]): Promise<string> {
  const edits: Edit[] = [['go r.tick()', 'go runCase()'], ['', CASES, 'raft1/cases.go'], ...more];
  const built = await go.build(await planted(edits), { id: 'raft' }, { env: [RACE_VARIABLE] });
  if (!built.ok) throw new Error(String(built.message));
  return (JSON.parse(built.bundle.js.replace(/^[^{]*|;$/g, '')) as { program: string }).program;
}

/** Runs a case to its end, without a simulator. */
async function racesIn(name: string, built = (building ??= buildCases())): Promise<string[]> {
  const program = await built;
  const found: string[] = [];
  const races = new RaceWatcher(program, 's0', new RunOrder(), ({ message }) => found.push(message));
  const machine = Machine.for(program, 's0', {
    races,
    env: [`CASE=${name}`],
    output() {},
    random: () => 1 << 24,
  });
  machine.nowNs = 1e6;
  machine.initialize();
  machine.inputs.push(INPUT.boot(0, 1, 0, { state: '', snapshot: '' }));
  for (machine.step(); machine.printed === '' && machine.dueNs < 1e10; machine.step())
    machine.nowNs = machine.dueNs;
  expect(machine.printed).toBe('done');
  return found;
}

function checked(lab: string, tests: readonly string[], ...edits: readonly Edit[]): Promise<readonly Row[]> {
  return rowsIn(lab, tests, edits, undefined, {}, [RACE_VARIABLE]);
}

async function lineOf(piece: string, ...edits: readonly Edit[]): Promise<string> {
  return (await placeOf(piece, ...edits)).slice(1, -1);
}

beforeEach(needGo);

describe('the check for data races', () => {
  it.each([...namesOf('racy'), ...namesOf('hidden')])('reports %s', async (name) => {
    expect(await racesIn(name)).not.toEqual([]);
  });

  it.each(namesOf('safe'))('accepts %s', async (name) => {
    expect(await racesIn(name)).toEqual([]);
  });

  it('accepts a value that expvar hands over', { tags: 'full' }, async () => {
    expect(await racesIn('safe: expvar', buildCases(['', fixture('expvar.go'), 'raft1/expvar.go']))).toEqual(
      [],
    );
  });

  it.each([
    ['racy: two keys of a map', true],
    ['racy: encoding a map', true],
    ['racy: printing a map', true],
    ['racy: two different locks', false],
  ])('says for %s whether Go may crash', async (name, isFatal) => {
    expect((await racesIn(name))[0]?.includes('Go may crash')).toBe(isFatal);
  });

  it('names the field, both lines with their callers, and the locks', async () => {
    const [message] = await racesIn('racy: two different locks');
    const [write, read, locked, shared] = ['write', 'read', 'locked', 'shared'].map(
      (name) => CASES.slice(0, CASES.indexOf(`subject) ${name}()`)).split('\n').length,
    );
    expect(message).toMatch(`Data race on subject.count: raft1/cases.go:${write} (called from :${locked}`);
    expect(message).toMatch(
      `writes it while holding s.mu, and raft1/cases.go:${read} (called from :${shared}`,
    );
    expect(message).toMatch(/reads it while holding s.rw \(RLock\)$/);
  });

  it.each([
    ['racy: a copied mutex', 'while holding another copy of c.mu'],
    ['racy: printing a map', 'calls a library that reads it without a lock'],
    ['racy: encoding a map', 'reads it without a lock to encode map[string]int'],
  ])('explains %s', async (name, explanation) => {
    expect((await racesIn(name))[0]).toContain(explanation);
  });

  it('follows the stack through any helpers to the outermost caller', async () => {
    const [message] = await racesIn('racy: a read deep in helpers');
    const outermost = CASES.slice(0, CASES.indexOf('cases[os.Getenv("CASE")]')).split('\n').length;
    expect(message).toMatch(`, …, :${outermost}) reads it without a lock`);
  });

  it("finds a GetState without the lock, because the tester's goroutines have no order", async () => {
    const edit: Edit = ['r.mu.Lock()\n\tdefer r.mu.Unlock()\n\treturn r.currentTerm', 'return r.currentTerm'];
    const [row] = await checked('raft', ['A/initial-election'], edit);
    const line = await lineOf('return r.currentTerm', edit);
    expect(row?.verdict).toMatchObject({
      message: expect.stringContaining(`${line} reads it without a lock`),
    });
  });

  it.each<[string, Edit, string]>([
    [
      'a read just before a Lock, by pausing there',
      [
        '\t\tr.mu.Lock()\n\t\tdefer r.mu.Unlock()\n\t\tif r.accepts',
        'r.mu.Lock(); r.mu.Unlock(); print(r.matchIndex != nil && r.matchIndex[r.me] < 0)\n' +
          'r.mu.Lock(); defer r.mu.Unlock(); if r.accepts',
      ],
      'Raft.matchIndex',
    ],
    ['a Kill without the lock', ['Kill() {', 'Kill() { r.isLeader = false'], 'Raft.isLeader'],
  ])('finds %s', async (_, edit, variable) => {
    const [row] = await checked('raft', ['B/basic-agree'], edit);
    expect(row?.verdict).toMatchObject({ message: expect.stringContaining(`Data race on ${variable}`) });
  });

  it('finds a part of the log that is sent after unlocking, because a lost request orders nothing', async () => {
    const edit: Edit = [
      'slices.Clone(r.log[prev+1-r.lastIncludedIndex:])',
      'r.log[prev+1-r.lastIncludedIndex:]',
    ];
    const [row] = await checked('raft', ['B/backup'], edit);
    expect(row?.verdict).toMatchObject({
      message: expect.stringMatching(
        /^Data race on Raft.log\[...\]: .* to encode raft.AppendEntriesArgs, and /,
      ),
    });
  });

  it("finds two handlers of MapReduce that don't lock, because their workers have no order", async () => {
    const file = 'mr/coordinator.go';
    const noLock = 'type noLock sync.Mutex\nfunc (*noLock) Lock() {}\nfunc (*noLock) Unlock() {}\ntype ';
    const edits: Edit[] = [
      ['sync.Mutex', 'noLock', file],
      ['type ', noLock, file],
    ];
    const rows = await checked('mapreduce', ['A/word-count'], ...edits);
    expect(outcomes(rows)).toEqual(['data race']);
  });

  it.each([
    ['raft', ['B/backup', 'D/snapshot-install-unreliable-crash']],
    ['kv', ['A/lock-unreliable', 'C/unreliable-recover']],
    ['shardkv', ['A/clerks-unreliable', 'C/race']],
    ['mapreduce', ['A/crash']],
  ])("finds none in the example's %s", async (lab, tests) => {
    expect(outcomes(await checked(lab, tests))).toEqual(tests.map(() => 'pass'));
  });
});
