import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import * as mistakes from '../src/labs/mistakes.ts';
import { lockstep, makeFolder } from './run-cli.ts';

/** Our solution up to a step, in a folder that has never been tested. */
async function workAt(lab: string, step: string) {
  const cwd = makeFolder();
  await lockstep(['new', lab, 'ours', '--step', step], { cwd });
  cpSync(join(cwd, 'ours'), join(cwd, 'mine'), { recursive: true });
  return {
    edit(find: string | RegExp, replace: string, folder = 'mine', name = lab) {
      const file = join(cwd, folder, `${name}.ts`);
      expect(readFileSync(file, 'utf8')).toMatch(find);
      writeFileSync(file, readFileSync(file, 'utf8').replace(find, replace));
    },
    async run(options: string, folder = 'mine') {
      const args = `test ${lab} --impl ${folder} --seeds 1 ${options}`.trim().split(' ');
      return (await lockstep(args, { cwd })).out.replace(/\s+/g, ' ');
    },
  };
}

const STATUS = /^ {2}status\(\).*\{$/m;

test('an edit that breaks a passed step is called that, and the learner stays on their step', async () => {
  const work = await workAt('raft', '1');
  // Only a pass with the usual seeds counts.
  await work.run('--part 0 --seeds 5');
  for (const folder of ['mine', 'ours']) {
    work.edit(STATUS, "$& throw new Error('oops');", folder);
    const out = await work.run('--step 1', folder);
    expect(out).toMatch(/raft\/0\/one-server passed before.* Work on step 1,.* mistakes raft --step 1 /);
    expect(out).not.toMatch(/step 0/);
  }
  expect(await work.run('--part 0,A')).not.toContain('Work on step 0');
});

test('code that was never tested is not sent back to be pasted over', async () => {
  const work = await workAt('raft', '1');
  work.edit(STATUS, "$& throw new Error('oops');");
  const out = await work.run('--step 1');
  expect(out).toMatch(/The simpler test raft\/0\/one-server, from step 0\.1, fails too\. Work on step 1,/);
  expect(out).not.toContain('passed before');
  expect(await work.run('--test B/rejoin')).toMatch(/fails too\.(?!.*Work on step).* replay raft\/0/);
});

test("a clerk's invalid result is blamed neither on the server's line nor on an earlier step", async () => {
  const work = await workAt('kv', '2.3');
  work.edit(/(?<=kind: 'append', key, value \}\);\s+)return version;/, 'return -version;');
  const out = await work.run('--step 2.2');
  expect(out).toMatch(/append\(\) returned -.* The simpler test kv\/0\/versions.* Work on step 2\.2,/);
  expect(out).not.toContain('came from here');
});

test("an answer that waits for the next request isn't blamed on the short calls after that", async () => {
  const work = await workAt('primary-backup', '6');
  const release = 'this.releaseUpTo(this.acknowledged);';
  work.edit(release, '', 'mine', 'channel');
  work.edit('this.logged++;', `$& ${release}`, 'mine', 'channel');
  const out = await work.run('--test B/delay');
  expect(out).toMatch(/n1 held packet \d+ for .* when network\.receive returned on n1/);
  expect(out).not.toContain('went to');
});

test.each([
  ['matching.flatMap', 'matching.map', /reduce got .*\[\[1.* for "\w+", instead of .*\[1,1/],
  [
    'await Promise.all(readers',
    'void Promise.all(readers',
    /Map emitted the key "ba", but .* never called reduce/,
  ],
])('the report says what reduce got if `%s` becomes `%s`', async (find, replace, report) => {
  const work = await workAt('mapreduce', '3.1');
  work.edit(find, replace, 'mine', 'pairs');
  expect(await work.run('--test A/map-parallelism')).toMatch(report);
});

test('work that looks unbegun in one run sends nobody back to a step that passes', async () => {
  const work = await workAt('primary-backup', '13');
  const copy = 'await primary.startCopy(channel);';
  const wait = 'while (handover.unsent.length > 0) await this.server.host.clock.sleep(10);';
  work.edit(copy, `${wait} ${copy}`);
  expect(await work.run('--step 12b')).toMatch(/taken a snapshot.* Work on step 12b,.* mistakes in step 12b/);
  work.edit(copy, 'await new Promise(() => {});');
  expect(await work.run('--step 12b')).toContain('Work on step 12a.2,');
});

test.each([
  ['encode(1);', /`encode` isn't declared.* forgotten import/],
  ['if (this instanceof OutcomeUnknown) this.status();', /`OutcomeUnknown` isn't declared/],
  ["Buffer.from('a');", /`Buffer` isn't available in a solution.* Use a `Uint8Array`/],
])('the report on %s tells a forgotten import from a name of Node', async (code, report) => {
  const work = await workAt('raft', '1');
  work.edit(STATUS, `$& ${code}`);
  expect(await work.run('--step 0.1')).toMatch(report);
});

test('a forgotten import is also named if a handler needs it', async () => {
  const work = await workAt('raft', '1');
  work.edit(/^ {2}async requestVote\(.*\{$/m, '$& encode(1);');
  expect(await work.run('--step 0.2')).toMatch(/`encode` isn't declared.* a typo \(at .*requestVote/);
});

test('a loop that fills the heap is reported with its line', { tags: 'full' }, async () => {
  const work = await workAt('raft', '2');
  work.edit('await this.host.clock.sleep', 'void this.host.clock.sleep');
  expect(await work.run('--step 0.2')).toMatch(/ran out of memory.* > \d+ │ while/);
});

test("a step's mistakes are listed without code, and in the reader's language", async () => {
  const list = async (...more: string[]) =>
    (await lockstep(['mistakes', 'raft', '--step', '1', ...more], { cwd: makeFolder() })).out;
  expect(await list()).toMatch(
    /may be a different one[^]*leaves the old one running[^]*solution raft --step 1/,
  );
  expect(await list()).not.toContain('this.');
  const chinese = await list('--lang', 'zh-CN');
  expect(chinese).toContain('重置定时器时没有取消旧的\n  心跳一直都能收到，跟随者却发起了选举。');
  expect(chinese).not.toMatch(/\b(the|a)\b/);
});

test.each(['mistakes', 'solution'])("`%s` takes the lab from the solution's folder", async (command) => {
  const cwd = makeFolder();
  await lockstep(['new', 'raft', '.'], { cwd });
  const { out, err } = await lockstep([command, '--step', '1'], { cwd });
  expect(out + err).toContain('solution raft --step 1');
});

test("a course's mistakes have only titles, and leave no gap for a reason", async () => {
  const titles = [
    { title: 'First', why: '', step: '2.2', test: '' },
    { title: 'Second', why: '', step: '2.2', test: 'kv/A/lost-reply' },
  ];
  const read = vi.spyOn(mistakes, 'readMistakes').mockReturnValue(titles);
  onTestFinished(() => read.mockRestore());
  const { out } = await lockstep(['mistakes', 'kv', '--step', '2.2'], { cwd: makeFolder() });
  expect(out).toContain('First\n\nSecond\n  Caught by the test kv/A/lost-reply.\n');
});

test('the first evening ends with what was learned and where to go next', async () => {
  const work = await workAt('kv', '3');
  expect(await work.run('--step 2')).toMatch(/exactly once.*docs\/short-course\.md.* Next: .* --step 3a/);
  expect(await work.run('--step 2.1')).not.toMatch(/raft|short course/i);
});

test("a full score points to the questions and to the reference's argument", { tags: 'full' }, async () => {
  const work = await workAt('raft', '18');
  expect(await work.run('')).toMatch(
    /questions: \S*labs\/raft\/README\.md:\d+ .* \S*libs\/raft\/README\.md:\d+/,
  );
  expect(await work.run('--part A')).not.toContain('questions');
});

test("a step's report comes once, and is followed by one summary and one command", async () => {
  const work = await workAt('raft', '1');
  work.edit(STATUS, "$& throw new Error('oops');");
  const out = await work.run('--step 1');
  expect(out).toMatch(/Replay it .*oops.* Not passed either: raft.* tests passed.* mistakes raft --step 1 $/);
  expect(out).not.toMatch(/seeds points|What went wrong|solution/);
  expect(out.split('Replay it')).toHaveLength(2);
});

test("a report has the code's last prints as text, but not the log of the layer below", async () => {
  const work = await workAt('kv', '10');
  work.edit(/return version;/g, 'return -version;');
  expect(await work.run('--test B/basic')).toMatch(/^(?!.*printed).*Replay it/);
  work.edit(/$/, "for (let i = 0; i < 20; i++) console.log('\\x1b[2Jline', i);");
  const out = await work.run('--test B/basic');
  expect(out).toMatch(
    /last 8 of \d+0 printed lines \(add --logs to see all\): \S+ ms \w+ \S+line 12 .*line 19 The/,
  );
  expect(out).not.toContain('\x1b');
});

test('the report on a stall quotes the line that threw a swallowed error', async () => {
  const work = await workAt('raft', '2');
  work.edit(
    'await peer.appendEntries(args).catch(ignoreRpcError)',
    'await (async () => peer.appendEntries(args.no.field))().catch(() => undefined)',
  );
  expect(await work.run('--step 1')).toMatch(/caught TypeError[^│]* mine\/raft\.ts:\d+ │ .*args\.no\.field/);
});
