import { appendFileSync, cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { copyWorkspace, type CopiedWorkspace, type Ended } from '../../editions/test/copied-workspace.ts';

const LAB = 'throw-away';
const EXAMPLES = `examples/submissions/${LAB}`;
/** How Nx marks a task whose result came from the cache. */
const REPLAYED = 'instead of running the command';
const FOLDERS = [`labs/${LAB}`, `libs/${LAB}`];

const FULL = { tags: 'full' };
const TEACHERS_CODE = 'tools/nx-plugin/test/fixtures/written-for-1.9.0';
const TEACHERS_LAB = 'teachers-lab';
const CONTRACTS = 'libs/api/src/index.ts';

let workspace: CopiedWorkspace;

beforeAll(async () => {
  workspace = copyWorkspace();
  expectSuccess(await workspace.run('nx', 'g', '@lockstep/nx-plugin:lab', LAB));
  addTeachersLab(workspace.root);
  workspace.link();
});

afterAll(() => workspace.delete());

describe("a teacher's code that follows the docs of 1.9.0", () => {
  test("compiles, as does today's generated lab", async () => {
    const labs = [LAB, TEACHERS_LAB].flatMap((lab) => [`labs/${lab}`, `libs/${lab}`]);
    const include = [...labs, `${TEACHERS_CODE}/hidden`];
    const settings = { extends: './tsconfig.json', include, exclude: ['labs/*/starter'] };
    writeFileSync(join(workspace.root, 'teacher.json'), JSON.stringify(settings));
    const options = ['--noImplicitOverride', '--checkers', '1'];
    expectSuccess(await workspace.run('../typescript-native/bin/tsc', ...options, '-p', 'teacher.json'));
  });

  test('has a lab that passes its reference', async () => {
    const { stdout } = expectSuccess(await workspace.run('lockstep', 'test', TEACHERS_LAB, '--seeds', '1'));
    expect(stdout).toContain(`${TEACHERS_LAB}/A/survives-crashes`);
  });

  test("has a lab that reports its bug in the lab's own words", async () => {
    const bug = ['--patch', `labs/${TEACHERS_LAB}/bugs/confirms-too-early.json`];
    const { status, stdout } = await workspace.run('lockstep', 'test', TEACHERS_LAB, ...bug);
    expect(stdout).toContain('lost step');
    expect(stdout).toMatch(/n1 boots with count \d+, but it had confirmed \d+/);
    expect(status).toBe(1);
  });

  test.each([
    ['sample.ts', 'a-new-leader-keeps-what-the-old-one-committed'],
    ['options.ts', 'a-snapshot-is-durable-before-its-reply'],
    ['part.ts', 'leader-restarts'],
  ])('has a hidden suite, %s, that passes the reference', async (file, name) => {
    const suite = ['--suite', `${TEACHERS_CODE}/hidden/${file}`, '--part', 'H', '--seeds', '1'];
    const { stdout } = expectSuccess(await workspace.run('lockstep', 'test', 'raft', ...suite));
    expect(stdout).toContain(`raft/H/${name}`);
  });
});

/** These tests fail if a lab has to be registered anywhere outside its own folders. */
describe('a lab made by the generator', () => {
  test('is written to its own folders, and to the list of contracts', () => {
    for (const path of [
      `labs/${LAB}/lab.ts`,
      `labs/${LAB}/README.md`,
      `labs/${LAB}/suite/a/index.ts`,
      `labs/${LAB}/suite/worlds/tests.ts`,
      `labs/${LAB}/suite/scale/plan.ts`,
      `labs/${LAB}/suite/shared/limits.ts`,
      `labs/${LAB}/starter/${LAB}.ts`,
      `libs/${LAB}/src/index.ts`,
      `libs/api/src/${LAB}.ts`,
      `${EXAMPLES}/expected.json`,
    ]) {
      expect(existsSync(join(workspace.root, path)), path).toBe(true);
    }
    expect(readFileSync(join(workspace.root, CONTRACTS), 'utf8')).toContain('THROW_AWAY_CONTRACT');
  });

  test('passes the static checks', async () => {
    const boundaries = ['--config', 'tools/checks/src/boundaries.mjs'];
    expectSuccess(await workspace.run('depcruise', ...boundaries, ...FOLDERS));
    expectSuccess(await workspace.run('oxlint', ...FOLDERS));
    expectSuccess(await workspace.run('oxfmt', '--check', ...FOLDERS, CONTRACTS));
  });

  test('compiles, as a project with its tag', FULL, async () => {
    const { stdout } = expectSuccess(
      await workspace.run('nx', 'run-many', '-t', 'typecheck', '-p', `tag:lab:${LAB}`),
    );
    expect(stdout).toContain('2 projects');
  });

  test('is refused under a name that is taken', FULL, async () => {
    const taken = await workspace.run('nx', 'g', '@lockstep/nx-plugin:lab', LAB);
    expect([taken.status, taken.stdout + taken.stderr]).toEqual([
      1,
      expect.stringContaining('already exists'),
    ]);
  });

  test('lockstep labs lists it', FULL, async () => {
    const { stdout } = expectSuccess(await workspace.run('lockstep', 'labs'));
    expect(stdout).toContain(LAB);
    expect(stdout).toContain('raft');
  });

  test('lockstep test passes its reference', async () => {
    const { stdout } = expectSuccess(await workspace.run('lockstep', 'test', LAB, '--seeds', '2'));
    expect(stdout).toContain(`${LAB}/A/survives-crashes`);
  });

  test('lockstep new creates a starter that fails as not implemented', async () => {
    expectSuccess(await workspace.run('lockstep', 'new', LAB));
    const folder = `work/${LAB}`;
    expect(existsSync(join(workspace.root, folder, `${LAB}.ts`))).toBe(true);
    const { status, stdout } = await workspace.run('lockstep', 'test', LAB, '--impl', folder, '--seeds', '1');
    expect(status).toBe(1);
    expect(stdout).toContain('not implemented');
  });

  test('has a worked solution that proves its steps', FULL, async () => {
    const script = 'tools/checks/src/solutions/main.ts';
    const { stdout } = expectSuccess(await workspace.run('tsx', script, 'check', LAB, '--so-far'));
    expect(stdout).toContain('step 2: the mistake write-not-awaited fails');
    expectSuccess(await workspace.run('tsx', script, 'style', LAB));
  });

  test('lockstep bugs shows that the suite catches its bug', FULL, async () => {
    const { stdout } = expectSuccess(await workspace.run('lockstep', 'bugs', LAB));
    expect(stdout).toContain('confirms-too-early');
  });

  test('lockstep grade gives its examples their expected scores', FULL, async () => {
    const expected = `${EXAMPLES}/expected.json`;
    expectSuccess(
      await workspace.run('lockstep', 'grade', EXAMPLES, '--lab', LAB, '--expect', expected, '--seeds', '3'),
    );
  });

  test('nx run grades them too, and fails when a score differs', FULL, async () => {
    expectSuccess(await workspace.run('nx', 'run', `${LAB}:grade`, '--seeds=2'));
    const { status } = await workspace.run(
      'nx',
      'run',
      `${LAB}:grade`,
      '--seeds=2',
      '--expect=no-such-file.json',
    );
    expect(status).not.toBe(0);
  });

  test('nx test replays a pass until the library that the lab loads by path is broken', FULL, async () => {
    const first = expectSuccess(await workspace.run('nx', 'test', LAB));
    expect(first.stdout).not.toContain(REPLAYED);
    expect(expectSuccess(await workspace.run('nx', 'test', LAB)).stdout).toContain(REPLAYED);

    const source = join(workspace.root, `libs/${LAB}/src/counter.ts`);
    const sound = readFileSync(source, 'utf8');
    writeFileSync(source, sound.replace('await this.#host.disk.write', 'void this.#host.disk.write'));
    const broken = await workspace.run('nx', 'test', LAB);
    expect([broken.status, broken.stdout + broken.stderr]).toEqual([
      1,
      expect.stringContaining('durability'),
    ]);

    writeFileSync(source, sound);
    expect(expectSuccess(await workspace.run('nx', 'test', LAB)).stdout).toContain(REPLAYED);
  });
});

/** Copies the stored lab into the workspace, and appends its contract to the list, as the generator did. */
function addTeachersLab(root: string): void {
  const lab = join(root, TEACHERS_CODE, 'lab');
  cpSync(lab, root, { recursive: true, filter: (path) => path !== join(lab, CONTRACTS) });
  appendFileSync(join(root, CONTRACTS), readFileSync(join(lab, CONTRACTS)));
}

function expectSuccess(ended: Ended): Ended {
  expect(ended.status, `${ended.stdout}\n${ended.stderr}`).toBe(0);
  return ended;
}
