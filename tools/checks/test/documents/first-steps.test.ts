import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { translate } from '../../../cli/src/language/translate.ts';
import { withComments } from '../../../cli/src/labs/comments.ts';
import { commandsIn, lockstep, makeFolder, ROOT } from '../../../cli/test/run-cli.ts';
import { OUR_LABS } from '../../../grader/src/run/stored/our-labs.ts';

/** The first section of a lab's handout. */
function firstSteps(lab: string, page = 'README.md'): string {
  const [, steps = ''] = readFileSync(join(ROOT, 'labs', lab, page), 'utf8').split(/^## /m);
  return steps;
}

/** The other window as the handout shows it, without the spaces between columns. */
function shownBy(lab: string): string[] {
  const [, text = ''] = /^```text\n([^]*?)^```/m.exec(firstSteps(lab)) ?? [];
  return text.trimEnd().split('\n').map(squeezed);
}

const squeezed = (line: string): string => line.replace(/ {2,}/g, '  ').trimEnd();

/** The first line of a method, and the whole method. */
const headOf = (name: string): string => `^ {2}(?:async )?${name}\\(`;
const wholeOf = (name: string): RegExp => new RegExp(`${headOf(name)}[^]*?^ {2}\\}\\n`, 'm');

const SAMPLES =
  /\bthe\s(?:comment\s"(?<comment>[^"]+)"|methods?\s(?<methods>[^:]+)):\n\n```ts\n(?<code>[^]*?)^```/gm;
const CHINESE_SAMPLES =
  /替换(?:注释“(?<comment>[^”]+)”|方法 (?<methods>[^：]+))：\n\n```ts\n(?<code>[^]*?)^```/gm;

/** Applies the handout's steps to the starter. Its samples replace comments and methods. */
function follow(lab: string, starter: string, steps = firstSteps(lab), samples = SAMPLES): string {
  let code = starter;
  for (const { groups = {} } of steps.matchAll(samples)) {
    const { comment, methods = '', code: sample = '' } = groups;
    const [first = '', ...others] = [...methods.matchAll(/`(\w+)`/g)].map(([, name = '']) => name);
    const place =
      comment === undefined ? wholeOf(first) : new RegExp(`^.*${comment.replace(/\s+/g, ' ')}.*\\n`, 'm');
    expect(code).toMatch(place);
    for (const name of others) code = code.replace(wholeOf(name), '');
    code = code.replace(place, () => sample);
  }
  return code;
}

/** The arguments of the command in the first line that matches. */
function suggestedAt(line: RegExp, output: string): string[] {
  return commandsIn(line.exec(output)?.[0] ?? '')[0] ?? [];
}

/** The voting code, which the handout leaves to the reader. */
function vote(code: string): string {
  return code
    .replace(/const votes = 1;.*\n.*/, () =>
      [
        'const term = this.currentTerm;',
        'let votes = 1;',
        'for (const peer of this.peers.values()) {',
        '  const asked = peer.requestVote({ term, candidateId: this.host.id });',
        '  asked.then(({ voteGranted }) => {',
        '    if (voteGranted && term === this.currentTerm && ++votes === 2) this.lead();',
        '  }, () => undefined);',
        '}',
        'if (this.peers.size === 0) this.lead();',
      ].join('\n'),
    )
    .replace(/void args;\n.*RequestVote'\);/, () =>
      [
        'if (args.term > this.currentTerm) {',
        "  [this.currentTerm, this.role, this.votedFor] = [args.term, 'follower', undefined];",
        '}',
        'const isCurrent = args.term === this.currentTerm;',
        'const voteGranted = isCurrent && (this.votedFor ?? args.candidateId) === args.candidateId;',
        'if (voteGranted) this.votedFor = args.candidateId;',
        'return { term: this.currentTerm, voteGranted };',
      ].join('\n'),
    );
}

test('the first steps of the Raft handout make the first two tests pass', async () => {
  const cwd = makeFolder();
  const made = await lockstep(['new', 'raft', 'work'], { cwd });
  const next = [...suggestedAt(/.* test .*(?= --watch --advance)/, made.out), '--step', '0.1'];
  const untouched = await lockstep([...next, '--seeds', '1'], { cwd, env: { COLUMNS: '80' } });
  expect(untouched.out).toContain('not implemented: Raft part A: status()');
  expect(untouched.out).not.toContain('…');
  expect(untouched.err).not.toContain('type error');
  expect(untouched.status).toBe(1);
  const [code, types] = [join(cwd, 'work/raft.ts'), join(cwd, 'work/rpc.ts')];
  writeFileSync(code, follow('raft', readFileSync(code, 'utf8')));
  const first = await lockstep(next, { cwd });
  expect(first.err).not.toContain('type error');
  const seen = first.out.split('\n').map(squeezed);
  expect(seen).toEqual(expect.arrayContaining(shownBy('raft')));
  const onward = suggestedAt(/Next: .* test .*/, first.out);
  const unfinished = await lockstep(onward, { cwd });
  const again = suggestedAt(/.* replay .*three-servers-1\.json$/m, unfinished.out);
  expect(await lockstep(again, { cwd })).toMatchObject({
    status: 1,
    out: expect.stringContaining('the same as when it was recorded'),
  });

  writeFileSync(code, vote(readFileSync(code, 'utf8')));
  const whole = readFileSync(types, 'utf8').replace(
    /(RequestVoteArgs \{\n)/,
    '$1  readonly candidateId: string;\n',
  );
  writeFileSync(types, whole);
  const second = await lockstep(['test', 'raft', '--impl', 'work', '--part', '0', '--seeds', '1'], { cwd });
  expect(second.err).not.toContain('type error');
  expect(second.out).toContain('2 of 2 tests passed');
  expect(second.out).toMatch(/Next: .* test raft --impl work --part A --watch/);
  expect(first.out).toMatch(/step 0.2, "Ask for votes"\.\n[^]*labs raft --step 0\.2\n/);
  expect(second.out).not.toMatch(/Work on step|You have finished this lab/);
});

const OTHERS = OUR_LABS.filter((id) => id !== 'raft');

test.for(OTHERS)('the first steps of the %s handout make the first test pass', async (lab) => {
  const cwd = makeFolder();
  await lockstep(['new', lab, 'work'], { cwd });
  const code = join(cwd, 'work', `${lab}.ts`);
  writeFileSync(code, follow(lab, readFileSync(code, 'utf8')));
  const { out, err } = await lockstep(['test', lab, '--impl', 'work', '--part', '0'], { cwd });
  expect(err).not.toContain('type error');
  expect(out.split('\n').map(squeezed)).toEqual(expect.arrayContaining(shownBy(lab)));
});

// Translations may lag behind until a release.
const TRANSLATED = process.env['LOCKSTEP_FULL'] === '1' ? ['raft', ...OTHERS] : [];

test.for(TRANSLATED)('the Chinese %s handout matches the Chinese starter', (lab) => {
  const english = readFileSync(join(ROOT, 'labs', lab, 'starter', `${lab}.ts`), 'utf8');
  const starter = withComments(english, (text) => translate(text, 'zh-CN'));
  const steps = firstSteps(lab, 'README.zh-CN.md');
  const samples = [...steps.matchAll(CHINESE_SAMPLES)];
  expect(samples).toHaveLength([...firstSteps(lab).matchAll(SAMPLES)].length);
  expect(follow(lab, starter, steps, CHINESE_SAMPLES)).not.toBe(starter);
});
