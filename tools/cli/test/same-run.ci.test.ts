import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  commandsIn,
  idleRaft,
  lockstep,
  makeFolder,
  ROOT,
  unluckyRaft,
  writeFiles,
  type Outcome,
} from './run-cli.ts';

const EXAMPLES = join(ROOT, 'examples/submissions');
const OWN = "Ann's $work";

/** Pastes each command of a report on broken code. Each must show a failure, or the help for a step. */
async function pasteAll({ out }: Outcome, cwd: string): Promise<void> {
  const commands = commandsIn(out);
  expect(commands, out).not.toEqual([]);
  for (const args of commands) {
    const [command, target = ''] = args;
    const isHelp = command === 'mistakes' || command === 'solution';
    const pasted = await lockstep(command === 'test' ? [...args, '--bail'] : args, { cwd });
    expect(pasted.status, `${args.join(' ')}\n${pasted.err}`).toBe(isHelp ? 0 : 1);
    if (isHelp) expect((pasted.out + pasted.err).toLowerCase()).toContain(`step ${args.at(-1)}`);
    else if (command !== 'replay') expect(pasted.out).toContain('✗');
    else if (target.endsWith('.json')) expect(pasted.out).toMatch(/the same as when it was recorded|Shrunk/);
    else expect(pasted.out).toContain(`✗ ${target}, seed ${args[args.indexOf('--seed') + 1]}:`);
  }
}

function edit(cwd: string, file: string, before: string | RegExp, after: string): void {
  writeFiles(cwd, { [file]: readFileSync(join(cwd, file), 'utf8').replace(before, after) });
}

describe('every printed command works when pasted', () => {
  test('from test and submit', { tags: 'full' }, async () => {
    const cwd = makeFolder({ [`${OWN}/raft.ts`]: unluckyRaft(1) });
    const args = ['test', 'raft', '--impl', OWN, '--test', 'raft/A/re-election,raft/A/leader-crash'];
    await pasteAll(await lockstep(args, { cwd }), cwd);
    const submitted = await lockstep(['submit', 'raft', OWN], { cwd });
    expect(submitted.out).toMatch(/has failed: .*leader-crash, .*re-election/);
    await pasteAll(submitted, cwd);
  });

  test.each([
    ['fails its own test', idleRaft()],
    ['broke its contract', idleRaft("void apply({ kind: 'command', index: 2, term: 1, command: {} });")],
  ])('for a store whose Paxos %s', async (reason, code) => {
    const cwd = makeFolder({ [`${OWN}/paxos.ts`]: code.replace('(host)', '(host, _, apply)') });
    const args = ['test', 'kv', '--with', `raft=${OWN}`, '--test', 'kv/B/basic', '--seed', '1'];
    const report = await lockstep(args, { cwd });
    expect(report.out).toContain(`your paxos ${reason}`);
    await pasteAll(report, cwd);
  });

  test('from a replay on a layer that has moved', { tags: 'full' }, async () => {
    const cwd = makeFolder({ 'old/raft.ts': unluckyRaft(1) });
    await lockstep(['replay', 'kv/B/basic', '--with', 'raft=old'], { cwd });
    renameSync(join(cwd, 'old'), join(cwd, OWN));
    const args = ['replay', '.lockstep/failures/kv-B-basic-1.json'];
    expect((await lockstep(args, { cwd })).err).toContain('--with raft=FOLDER');
    await pasteAll(await lockstep([...args, '--with', `raft=${OWN}`], { cwd }), cwd);
  });
});

test("a teacher's answer repeats the graded run, or says first what differs", async () => {
  const cwd = makeFolder({
    'grading.yaml': 'version: lockstep-grading/1\nseeds: 1\nlabs: { kv: { tests: [kv/B/minority] } }',
  });
  for (const folder of ['class/ann', 'work/kv'])
    cpSync(join(EXAMPLES, 'kv/reads-at-home'), join(cwd, folder), { recursive: true });
  await lockstep(['grade', 'class', '--config', 'grading.yaml'], { cwd });
  const { out } = await lockstep(['results', 'answer', '--student', 'ann'], { cwd });
  expect(out).toContain("the student can't repeat the run");
  const replay = (...more: string[]) => lockstep([...commandsIn(out).flat(), ...more], { cwd });
  expect((await replay()).out).toMatch(/^This is the graded run\.\n✗/);
  expect((await replay('--with', 'raft=paxos')).out).toMatch(/^! This isn't.*\n.*--with raft=reference\n/);
  const newer = await replay('--impl', join(EXAMPLES, 'kv/lanes'));
  expect(newer).toMatchObject({ status: 4, out: expect.stringMatching(/^! .*\n {2}Your code differs/) });
  expect((await replay('--graded', '1234')).status).toBe(2);
  const [, code] = /--graded \w+-(\w+)/.exec(out) ?? [];
  const untraced = ['replay', 'kv/B/basic', '--impl', 'work/kv', '--graded', `00000000-${code}`];
  expect((await lockstep(untraced, { cwd })).status).toBe(4);
  const feedback = await lockstep(['results', 'export', 'gradescope'], { cwd });
  expect(feedback.out).toContain(commandsIn(out).flat().join(' '));
});

test('a failure from explore keeps its plan, even in a note of version 1.4.0', async () => {
  const cwd = makeFolder({ 'impl/raft.ts': "export { createRaft as default } from './index.ts';" });
  cpSync(join(ROOT, 'libs/raft/src'), join(cwd, 'impl'), { recursive: true });
  edit(cwd, 'impl/state.ts', '= [entry.term, entry.command]', '= undefined');
  await pasteAll(
    await lockstep(['explore', 'raft', '--impl', 'impl', '--scenario', 'agreement'], { cwd }),
    cwd,
  );
  const [folder] = readdirSync(join(cwd, '.lockstep/known'));
  const path = `.lockstep/known/${folder}/raft-scenario-agreement-1.json`;
  const note = JSON.parse(readFileSync(join(cwd, path), 'utf8')) as object;
  for (const one of [note, { ...note, plan: undefined, source: undefined, folders: undefined }]) {
    writeFiles(cwd, { [path]: JSON.stringify(one) });
    const { out } = await lockstep(['test', 'raft', '--impl', 'impl', '--minutes', '60', '--bail'], { cwd });
    expect(out).toContain('✗ raft/scenario/agreement');
  }
  const plain = await lockstep(['replay', 'raft/scenario/agreement', '--impl', 'impl', '--minutes', '0'], {
    cwd,
  });
  expect(plain.out).toMatch(/passes\.\n$/);
  cpSync(join(ROOT, 'libs/raft/src'), join(cwd, 'impl'), { recursive: true });
  rmSync(join(cwd, '.lockstep/failures/code'), { recursive: true });
  const edited = await lockstep(['replay', '.lockstep/failures/raft-scenario-agreement-1.json'], { cwd });
  expect(edited.out).toContain('Only "lockstep explore" injects these faults');
});

test("a folder keeps its failures under a new name, and another solution doesn't inherit them", async () => {
  const cwd = makeFolder({ 'a/raft.ts': unluckyRaft(1) });
  const isKnown = async (impl: string): Promise<boolean> =>
    (await lockstep(['submit', 'raft', impl], { cwd })).out.includes('re-election');
  await lockstep(['replay', 'raft/A/re-election', '--seed', '7', '--impl', 'a'], { cwd });
  writeFiles(cwd, { 'b/raft.ts': unluckyRaft(1) });
  rmSync(join(cwd, 'a'), { recursive: true });
  writeFiles(cwd, { 'other/raft.ts': idleRaft() });
  expect([await isKnown('other'), await isKnown('b')]).toEqual([false, true]);
  renameSync(join(cwd, 'b'), join(cwd, 'c'));
  writeFiles(cwd, { 'c/raft.ts': unluckyRaft(2) });
  expect(await isKnown('c')).toBe(true);
});

test('Git sees nothing in .lockstep', async () => {
  const cwd = makeFolder({ 'raft.ts': unluckyRaft(1) });
  await lockstep(['replay', 'raft/A/re-election', '--impl', '.'], { cwd });
  execFileSync('git', ['init', '-q'], { cwd });
  expect(readdirSync(cwd)).toContain('.lockstep');
  expect(execFileSync('git', ['status', '--short'], { cwd, encoding: 'utf8' })).toBe('?? raft.ts\n');
});
