import { secretSeed } from '@lockstep/runs';
import {
  EXPORT_FORMATS,
  exportResults,
  ResultsFolder,
  type ExportFormat,
  type Results,
} from '@lockstep/grader';
import { cpSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import { textsInZip } from '../../grader/test/helpers.ts';
import { placeAmong } from '../src/grading/baseline.ts';
import { readFiles } from '../src/system/read-files.ts';
import { lockstep, makeFolder, ROOT, writeFiles } from './run-cli.ts';

const SECRET = 'the secret of this course';
const CODE = 'onlyTheTeacherKnows';
const SEEDS = ['raft/B/count', 'raft/H/calm'].flatMap((id) => [0, 1].map((i) => secretSeed(SECRET, id, i)));
const ROSTERS: Readonly<Record<string, string>> = {
  canvas: 'Student,ID,Section,Lab (7)\nPoints Possible,,,3\nAnn,ann,A,\n',
  moodle: 'Identifier,Full name,Grade,Maximum Grade\nann,Ann,,3\n',
  blackboard: 'Last Name,First Name,Username,Lab [Total Pts: 3 Score] |7\nAdler,Ann,ann,\n',
  brightspace: 'Username,Lab Points Grade <Numeric MaxPoints:3>,End-of-Line Indicator\n#ann,,#\n',
};
const cwd = makeFolder({
  ...ROSTERS,
  secret: SECRET,
  'grading.yaml': `version: lockstep-grading/1
seeds: 2
secret: { file: secret }
labs: { raft: { suites: [hidden.ts], tests: [raft/B/count, raft/H/*] } }`,
  'hidden.ts': `import { expect, test } from '@lockstep/lab-raft/test';
test('hollow', { points: 1 }, async (cluster) => {
  expect(await cluster.agree('x'));
});
test('calm', { points: 1, about: '${CODE}' }, async (cluster) => {
  let ${CODE} = 0;
  const from = await cluster.waitForLeader();
  await cluster.repeat(1000, () => cluster.next({ from }).then(() => void ${CODE}++));
  expect(${CODE}).toBeLessThan(35);
});`,
});
const read = (path: string): string => readFileSync(join(cwd, path), 'utf8');
const hollow = read('hidden.ts');
let refusal = '';

beforeAll(async () => {
  cpSync(join(ROOT, 'tools/grader/test/fixtures/handed-in/okhan'), join(cwd, 'class/ann'), {
    recursive: true,
  });
  writeFiles(cwd, { 'class/ann/raft.ts': read('class/ann/raft.ts').replace('_MS = 120', '_MS = 20') });
  const args = ['grade', 'class', '--config', 'grading.yaml', '--out', 'out', '--jobs', '1'];
  const grade = () => lockstep(args, { cwd, env: { GITHUB_ACTIONS: '' } });
  refusal = (await grade()).err;
  writeFiles(cwd, { 'hidden.ts': read('hidden.ts').replace("agree('x'));", "agree('x')).toBeDefined();") });
  await grade();
});

/** Adds the compressed data of a run's page. */
function withData(page: string): string {
  const [, data] = /id="data">(.*?)</.exec(page) ?? [];
  return page + (data === undefined ? '' : inflateRawSync(Buffer.from(data, 'base64')).toString());
}

/** Also looks into archives. */
function secretsIn(content: string | Uint8Array): string[] {
  if (typeof content !== 'string')
    return textsInZip(content).flatMap(([name, file]) => secretsIn(name + file));
  const text = withData(content);
  return [SECRET, CODE, ...SEEDS].filter((secret) => text.includes(secret));
}

function leakingFormats(results: string): string[] {
  const env = { CLASSROOM: 'c', ASSIGNMENT: 'a', SUBMISSION_TAG: 't', COMMIT_URL: 'c', RELEASE_URL: 'r' };
  const input = {
    results: JSON.parse(results) as Results,
    times: new ResultsFolder(join(cwd, 'out')).times,
    env,
  };
  return (Object.keys(EXPORT_FORMATS) as ExportFormat[]).filter(
    (format) => secretsIn(exportResults(format, { ...input, roster: join(cwd, format) }).content).length > 0,
  );
}

test('no export has a secret seed or hidden code', () => {
  expect(leakingFormats(read('out/results.json'))).toEqual([]);
});

test.each([
  ['seed', '"failure": {', `"seed": "${SEEDS[0]}",`, ['gradescope', 'pages']],
  ['line of code', '"message": "', `${CODE} `, ['gradescope', 'classroom50', 'junit', 'ctrf', 'pages']],
])('the search of the exports finds a planted %s', (_, place, secret, formats) => {
  const planted = read('out/results.json').replaceAll(place, place + secret);
  expect(leakingFormats(planted)).toEqual(expect.arrayContaining(formats));
});

test('the report links to each failing run, and only those files have a seed', () => {
  const files = Object.entries(readFiles(join(cwd, 'out'))).filter(([path]) => !path.startsWith('answers/'));
  const seeded = files.flatMap(([path, text]) =>
    secretsIn(path + text).some((one) => one !== CODE) ? path : [],
  );
  const runs = ['B-count', 'H-calm'].map((name) => `failures/ann/raft-${name}-private`);
  expect(seeded).toEqual(runs.flatMap((run) => [`${run}.html`, `${run}.json`]));
  for (const run of runs) expect(read('out/report.html')).toContain(`href="${run}.html"`);
});

test.each([
  [[], SEEDS[0], true],
  [['--test', 'H/calm'], SEEDS[2], false],
  [['--test', 'raft/hidden-2'], SEEDS[2], false],
])('the answer with %j reveals one seed and no hidden code', async (options, seed, isReplayable) => {
  const { out } = await lockstep(['results', 'answer', '--from', 'out', '--student', 'ann', ...options], {
    cwd,
  });
  expect(secretsIn(out + read(/student: (.*)/.exec(out)?.[1] ?? ''))).toEqual([seed]);
  expect(out.includes('lockstep replay')).toBe(isReplayable);
  const file = /student: (.*)/.exec(out)?.[1] ?? '';
  expect(file + withData(read(file))).not.toContain('calm');
  expect(statSync(join(cwd, file)).mode & 0o777).toBe(0o600);
});

test('a hidden test without a matcher stops the grader, and gets a warning from test', async () => {
  writeFiles(cwd, { 'hollow/hidden.ts': hollow });
  expect(refusal).toContain('Fix each of these tests');
  const args = ['test', 'raft', '--suite', 'hollow/hidden.ts', '--part', 'H', '--seeds', '1', '--jobs', '1'];
  for (const text of [refusal, (await lockstep(args, { cwd })).out])
    expect(text.match(/The hidden test .*/g)).toEqual([
      expect.stringMatching(/hollow \(.*hidden.ts:3.*checks nothing/),
    ]);
});

test('archives with the same name get the folders that tell them apart', () => {
  const all = ['2024/fall/raft', '2025/fall/raft', 'github'].map((path) => join(cwd, path));
  expect(all.map((path) => placeAmong(path, all))).toEqual(['2024/fall/', '2025/fall/', '']);
});
