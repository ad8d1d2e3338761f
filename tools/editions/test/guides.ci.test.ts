/*
 * Runs the guides' commands as real processes, as on a new laptop. The other tests have a warm cache and one core, and
 * vitest keeps their process alive. LOCKSTEP_CORES pretends another number of cores.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync,
  chmodSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { makeZip } from '../../../test-harness/runner/test/submission/make-archive.ts';
import { userVariables } from '../../../test-harness/test/user-variables.ts';
import { REPO_ROOT } from '../../../test-harness/runner/src/repo.ts';

const CORES = Number(process.env['LOCKSTEP_CORES'] ?? 8);
const RAFTS = 'examples/submissions/raft';
const FEW_TESTS = 'tests: [raft/A/initial-election, raft/B/basic-agree]';

interface Expected {
  readonly says: RegExp;
  readonly status?: number;
  /** Options that shorten the work. */
  readonly more?: string;
  readonly folder?: string;
  /** The command runs until it's interrupted. */
  readonly serves?: true;
}

/** The first pattern that matches a command applies. A command without one fails its test. */
const EXPECTED: readonly (readonly [RegExp, Expected])[] = [
  [/^demo/, { says: /leader/ }],
  [/^site/, { says: /http:/, more: '--labs kv --port PORT', serves: true }],
  [/^compare/, { says: /Paxos/, more: '--seeds 1' }],
  [/^new/, { says: /work\// }],
  [/^test -run/, { says: /TestInitialElection3A/, more: '--seeds 1', folder: 'go' }],
  [/^test --impl/, { says: /raft\/A\//, more: '--part A', status: 1 }],
  [/^test .*--advance/, { says: /Your next save tests step 0\.1/, serves: true, status: 130 }],
  [/^test/, { says: /not implemented/i, status: 1 }],
  [/^view/, { says: /page\.html/, more: '--out page.html' }],
  // The starter, which failed, has no such field yet.
  [/^replay .*--field/, { says: /no field votedFor/, status: 2 }],
  [/^labs .*--step/, { says: /^Step 6: /m }],
  [/^labs raft/, { says: /0\.1/ }],
  [/^labs/, { says: /shardkv/ }],
  [/^mistakes/, { says: /These mistakes/ }],
  [/^solution/, { says: /^\+/m, more: '--yes' }],
  [/^submit/, { says: /\.zip/ }],
  [/^grade .*--dry-run/, { says: /9 to grade/ }],
  [/^grade .*--config/, { says: /report\.html/ }],
  [/^grade/, { says: /report\.html/, more: '--config few.yaml' }],
  [/^course .*--update/, { says: /lab3b/ }],
  [/^course/, { says: /Wrote the course/ }],
  [/^run/, { says: /redis-cli/, more: '--port PORT', serves: true }],
  [/^mr apps/, { says: /word-count/ }],
  [/^mr input/, { says: /tmp\/text/, more: '--bytes 1MB' }],
  [/^mr run/, { says: /tmp\/counts/ }],
  [/^results export/, { says: /import\.csv|pages\.zip/ }],
  [/^results answer/, { says: /replay/ }],
];

/** Creates a folder with everything that the guides assume. Its parent holds the cache. */
function makeDesk(guide: string): string {
  const home = mkdtempSync(join(tmpdir(), 'guide-'));
  chmodSync(home, 0o755);
  const desk = join(home, 'desk');
  const copy = (from: string, to: string) =>
    cpSync(join(REPO_ROOT, from), join(desk, to), { recursive: true });
  const students = ['jdoe', 'asmith', ...Array.from('abcdefg', (letter) => `student${letter}`)];
  // Canvas names the uploads, and so shows that they were on time.
  mkdirSync(join(desk, 'submissions'), { recursive: true });
  for (const [week, assignment] of ['lab3a', 'lab3b'].entries()) {
    const uploads = students.flatMap((id, i) => {
      const work = join(REPO_ROOT, RAFTS, id === 'jdoe' ? 'throws-on-start' : 'async-loops');
      return readdirSync(work).map((file) => ({
        name: `${id}_${100 + i}_${100 * week + i + 1}_${file}`,
        content:
          readFileSync(join(work, file), 'utf8') +
          (file === 'raft.ts' ? `export const owner = '${id}';\n` : ''),
      }));
    });
    writeFileSync(join(desk, `submissions/${assignment}.zip`), makeZip(uploads));
  }
  copy(RAFTS, RAFTS);
  copy('tools/go/example', 'go');
  const settings = /```yaml\n([^]*?)```/.exec(guide)?.[1] ?? '';
  const [times = '', overrides = ''] = guide.match(/(?<=```csv\n)[^`]*/g) ?? [];
  const term = {
    'roster.csv': [
      'Student,ID,SIS User ID,SIS Login ID,Section,Lab 3A (1),Lab 3B (2)',
      'Points Possible,,,,,25,20',
      ...students.map((id, i) => `${id},${100 + i},${id},${id},A,,`),
    ].join('\n'),
    'grading.yaml': settings.replace(/parts: \[\w\]/g, FEW_TESTS).replace('released: false', ''),
    'lab3a-times.csv': times,
    'lab3a-overrides.csv': overrides,
  };
  const files = {
    // The grader stops at settings or lists that a command doesn't use.
    ...(settings.includes('assignments:') && term),
    'few.yaml': `version: lockstep-grading/1\nlabs:\n  raft: { ${FEW_TESTS} }`,
    '../machine.cjs': `Object.assign(require('os'), { availableParallelism: () => ${CORES}, totalmem: () => 2 ** 40 });
      process.constrainedMemory = () => 0;`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(desk, name), `${text}\n`);
  return desk;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

async function run(desk: string, command: string, { says, more = '', folder = '', serves }: Expected) {
  const args = `${command} ${more}`
    .replace('PORT', String(await freePort()))
    .replace('CLASS', 'submissions/lab3a.zip')
    .replace(
      'FILE.json',
      () => readdirSync(join(desk, '.lockstep/failures')).find((name) => /^raft.*json$/.test(name)) ?? '',
    )
    .match(/[^\s"]+/g);
  const launcher = join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs');
  const child = spawn(process.execPath, ['-r', join(desk, '../machine.cjs'), launcher, ...(args ?? [])], {
    cwd: join(desk, folder),
    env: { ...userVariables(), CI: '1', LOCKSTEP_CACHE: join(desk, '../cache') },
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (text) => {
      output += String(text);
      if (serves && !child.killed && says.test(output)) child.kill('SIGINT');
    });
  const [status] = await once(child, 'close');
  return { status, output };
}

describe.each(['README.md', 'docs/grade-a-class.md'])(`%s on ${CORES} cores, from an empty cache`, (path) => {
  const guide = readFileSync(join(REPO_ROOT, path), 'utf8');
  const desk = makeDesk(guide);
  const commands = guide.match(/(?<=npx lockstep |^\| `lockstep )[^`\n]+/gm) ?? [];
  // Only on an empty cache does `compare` build three references at once.
  const ordered = new Set([...commands.filter((one) => one === 'compare'), ...commands]);

  test.each([...ordered])('lockstep %s finishes and reports its result', async (command) => {
    const expected = EXPECTED.find(([pattern]) => pattern.test(command))?.[1];
    if (expected === undefined) throw new Error('Add this command to EXPECTED.');
    const { status, output } = await run(desk, command, expected);
    expect(output).toMatch(expected.says);
    expect(status, output).toBe(expected.status ?? 0);
    // A folder that holds only the starter doesn't count as begun.
    const [, lab] = /^new (\S+)$/.exec(command) ?? [];
    if (lab !== undefined)
      appendFileSync(join(desk, `work/${lab}/${lab}.ts`), 'export const isBegun = true;\n');
  });
});
