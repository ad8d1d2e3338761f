import { describe, expect, it } from 'vitest';
import { testsOfBugs } from '../../src/vitest/bug-tests.ts';
import { echoLab, folderOf } from '../run/echo.ts';

/** Creates a bug that crashes each node at boot. The argument overrides some of its fields. */
function bug(id: string, more: object = {}): string {
  const changes = [{ file: 'index.ts', find: 'return {};', replace: 'throw new Error();' }];
  const rest = { title: id, breaks: ['no crash'], why: 'It throws.', caughtBy: 'echo/A/single' };
  return JSON.stringify({ id, ...rest, changes, ...more });
}

/** Runs a catalogue's tests, and returns each one's error. */
async function complaints(
  files: Readonly<Record<string, string>>,
  isSample = false,
): Promise<Map<string, string>> {
  const lab = await echoLab();
  const bodies = new Map<string, () => Promise<void>>();
  let close = async (): Promise<void> => {};
  testsOfBugs([lab], lab, folderOf(files), {
    isSample,
    describe: (_name, body) => body(),
    test: (name, body) => bodies.set(name, body),
    afterAll: (body) => {
      close = body;
    },
  });
  const found = new Map<string, string>();
  for (const [name, body] of bodies) {
    await body().catch((error: unknown) => found.set(name, (error as Error).message));
  }
  await close();
  return found;
}

const README = '| `throws` | It throws |\n';

describe('a catalogue of bugs as vitest tests', () => {
  it('passes if each bug is caught by the test that it names', async () => {
    expect(await complaints({ 'README.md': README, 'throws.json': bug('throws') })).toEqual(new Map());
  });

  it('fails if it has no bugs', async () => {
    expect((await complaints({ 'README.md': '' })).get('fits the reference')).toMatch('has no bugs');
  });

  it('requires each bug to have its own file with the same name, and a row in the README', async () => {
    const files = {
      'README.md': '| `gone` | It is gone |\n',
      'throws.json': bug('throws'),
      'x.json': bug('y'),
    };
    const found = await complaints(files);
    expect(found.get('names each bug after its file')).toBe('the bug "y" doesn\'t match its file name');
    expect(found.get('has no two bugs that are the same change')).toMatch('"throws" and "y"');
    expect(found.get('has a row for every bug in its README, and for no other')).toMatch(/throws, y/);
  });

  it('fails for a bug that its test misses, or catches for another reason', async () => {
    const harmless = [{ file: 'index.ts', find: "'reference'", replace: "'bug'" }];
    const found = await complaints({
      'README.md': README,
      'harmless.json': bug('harmless', { changes: harmless }),
      'otherwise.json': bug('otherwise', { breaks: ['leader election'] }),
      'nameless.json': bug('nameless', { caughtBy: undefined }),
      'stale.json': bug('stale', { changes: [{ file: 'index.ts', find: 'no such text', replace: '' }] }),
    });
    expect(found.get('harmless is caught by echo/A/single')).toMatch('passes with the seeds 1, 2, 3');
    expect(found.get('otherwise is caught by echo/A/single')).toMatch(/doesn't declare, no crash/);
    expect(found.get('nameless is caught by some test')).toMatch(/has no "caughtBy"/);
    expect(found.get('stale is caught by echo/A/single')).toMatch(/no longer fits/);
  });

  it('runs one bug per test in a sample, and checks that the others apply', async () => {
    const files = {
      'README.md': README,
      'a.json': bug('a', { breaks: ['leader election'] }),
      'b.json': bug('b', { breaks: ['leader election'] }),
      'c.json': bug('c', { changes: [{ file: 'index.ts', find: 'no such text', replace: '' }] }),
    };
    const found = await complaints(files, true);
    expect([...found.keys()].filter((title) => title.includes('caught'))).toEqual([
      'a is caught by echo/A/single',
    ]);
    expect(found.get('fits the reference')).toMatch(/no longer fits/);
  });
});
