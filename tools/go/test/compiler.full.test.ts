import { MissingCompiler, type BuildOutcome } from '@lockstep/test-harness/runner';
import { existsSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { englishOutcome } from '../../../test-harness/runner/test/english-outcome.ts';
import { compile, CompilerStopped } from '../src/build/compile.ts';
import { askGo, findToolchain } from '../src/build/toolchain.ts';
import { go } from '../src/index.ts';
import { exampleFiles, sourcesOf } from './example-files.ts';
import { hasGo } from './example.ts';

function buildWith(files: Readonly<Record<string, string>>): Promise<BuildOutcome> {
  return go.build(sourcesOf({ ...exampleFiles(), ...files }), { id: 'raft' });
}

const extra = (text: string): Record<string, string> => ({ 'raft1/extra.go': `package raft\n${text}\n` });

describe('the compiler', () => {
  beforeEach((context) => context.skip(!hasGo, "Go isn't installed"));

  it.each([
    ['cgo', extra('// int one() { return 1; }\nimport "C"'), 'raft1/extra.go uses cgo'],
    ['assembly', extra('func sum(a, b int) int'), "can't be written in assembly"],
    ['a download', extra('import _ "example.org/zap"'), 'run "go mod download"'],
    [
      'a module outside the folder',
      {
        ...extra('import _ "example.org/zap"'),
        'go.mod': 'module example\ngo 1.22\nreplace example.org/zap => ../zap\n',
      },
      'follows no "replace" out of the repository',
    ],
    [
      'an embedded file',
      extra('import _ "embed"\n//go:embed ../../notes.txt\nvar notes string'),
      "raft1/extra.go:3: Lockstep doesn't allow //go:embed",
    ],
    ['a function of the host', extra('//go:wasmimport env now\nfunc now() int64'), 'allow //go:wasmimport'],
    [
      'a function of the runtime',
      extra('import _ "unsafe"\n//go:linkname now runtime.nanotime\nfunc now() int64'),
      'allow //go:linkname',
    ],
    ["one of Lockstep's packages", extra('import _ "lockstep/bridge"'), "which isn't in the folder"],
    ['an internal package', extra('import _ "internal/abi"'), 'use of internal package'],
    [
      'more data than a server has memory',
      extra('var table [200 << 20]byte\nfunc init() { table[len(table)/2]++ }'),
      'MiB',
    ],
  ])('refuses %s', async (_, files, message) => {
    expect(englishOutcome(await buildWith(files))).toEqual({
      ok: false,
      code: /folder|download|repository/.test(message)
        ? 'refused-import'
        : /cgo|assembly|go:/.test(message)
          ? 'refused-file'
          : 'syntax',
      message: expect.stringContaining(message),
    });
  });

  it("lists a Make with other parameters for review, with Go's own message", async () => {
    expect(englishOutcome(await buildWith(exampleFiles({ 'me int, disk': 'me, port int, disk' })))).toEqual({
      ok: false,
      code: 'refused-file',
      message: expect.stringContaining('not enough arguments in call to raft.Make'),
    });
  });

  it('uses a vendor folder, but runs no generator and switches to no other toolchain', async () => {
    const mark = join(mkdtempSync(join(tmpdir(), 'lockstep-go-test-')), 'generated');
    const outcome = await buildWith({
      ...extra(`import "example.org/zap"\n//go:generate touch ${mark}\nvar _ = zap.Level`),
      'go.mod': 'module example\ngo 1.99\ntoolchain go1.99.0\nrequire example.org/zap v1.0.0\n',
      'vendor/example.org/zap/zap.go': 'package zap\nconst Level = 1\n',
    });
    expect([outcome.ok, existsSync(mark)]).toEqual([true, false]);
  });

  it.each([
    [
      'clock.go',
      { ok: false, message: expect.stringContaining("clock.go:3: Lockstep doesn't allow //go:linkname") },
    ],
    ['clock_linux.go', { ok: true }],
  ])('refuses a directive in a vendored %s only if Go compiles that file', async (name, expected) => {
    const outcome = await buildWith({
      ...extra('import _ "example.org/clock"'),
      'vendor/example.org/clock/doc.go': 'package clock\n',
      [`vendor/example.org/clock/${name}`]:
        'package clock\nimport _ "unsafe"\n//go:linkname now runtime.nanotime\nfunc now() int64\n',
    });
    expect(englishOutcome(outcome)).toMatchObject(expected);
  });

  const TESTER = { 'raft1/test.go': 'package raft\nimport "testing"\ntype Test struct{ t *testing.T }\n' };
  const TTY = {
    ...extra('import "example.org/tty"\nvar _ = tty.Size'),
    'vendor/example.org/tty/tty_linux.go': 'package tty\nimport "syscall"\nconst Size = syscall.TIOCGWINSZ\n',
  };

  it.each([
    ["the tester's type", { ...TESTER, ...extra('func name(ts *Test) string { return ts.t.Name() }') }],
    [
      "a test's variable",
      {
        ...extra('var _ = began'),
        'raft1/a_test.go': 'package raft\nimport "time"\nvar began = time.Now()\n',
      },
    ],
    [
      'a module that has only a file for Linux',
      { ...TTY, 'vendor/example.org/tty/tty_linux.go': 'package tty\nconst Size = 1\n' },
    ],
    [
      "a module that has a file for browsers besides Linux's",
      { ...TTY, 'vendor/example.org/tty/tty_js.go': '//go:build js\n\npackage tty\nconst Size = 1\n' },
    ],
    [
      'a module with the file that we advise',
      { ...TTY, 'vendor/example.org/tty/stub_wasip1.go': 'package tty\nconst Size = 1\n' },
    ],
  ])('accepts code that uses %s', async (_, files) => {
    expect(await buildWith(files)).toMatchObject({ ok: true });
  });

  it("blames a mistake in code that uses the tester's type", async () => {
    expect(
      englishOutcome(await buildWith({ ...TESTER, ...extra('func count(ts *Test) int { return ts.n }') })),
    ).toMatchObject({
      code: 'syntax',
      message: expect.stringContaining('ts.n undefined'),
    });
  });

  it("holds a module that needs Linux's system calls, and names a remedy", async () => {
    expect(englishOutcome(await buildWith(TTY))).toMatchObject({
      code: 'refused-file',
      message: expect.stringMatching(/WebAssembly.*stub_wasip1\.go/),
    });
  });

  it.for([
    ['CPU time', { dataMb: 4096, cpuSeconds: 1 }],
    ['memory', { dataMb: 200, cpuSeconds: 20 }],
  ] as const)('is stopped at its limit of %s', async ([, limits], context) => {
    context.skip(!existsSync('/usr/bin/prlimit'), "prlimit isn't installed");
    const lines = Array.from(
      { length: 60_000 },
      (__, i) => `func f${i}(a []int) { for i := range a { a[i] += ${i} } }`,
    );
    const workspace = new Map([
      ['go.mod', 'module big\ngo 1.24\n'],
      ['main.go', `package main\nfunc main() {}\n${lines.join('\n')}\n`],
    ]);
    const error: unknown = await compile(workspace, findToolchain(), { ...limits, fileMb: 256 }).catch(
      (thrown: unknown) => thrown,
    );
    expect(error).toBeInstanceOf(CompilerStopped);
    expect(error).toHaveProperty(
      'message',
      `The compiler was stopped. It may use ${limits.cpuSeconds} s of CPU time and ${limits.dataMb} MiB of memory.`,
    );
  });

  it("doesn't blame a solution if the installation has no compiler", async () => {
    const root = mkdtempSync(join(tmpdir(), 'lockstep-go-test-'));
    await expect(compile(new Map(), { ...findToolchain(), root })).rejects.toThrow(MissingCompiler);
  });
});

describe("the shell's Go", () => {
  it("isn't switched by the files of the current folder", (context) => {
    context.skip(!hasGo, "Go isn't installed");
    const [folder, before] = [mkdtempSync(join(tmpdir(), 'lockstep-go-test-')), process.cwd()];
    const { version } = findToolchain();
    writeFileSync(join(folder, 'go.mod'), 'module example\ngo 1.99.0\n');
    writeFileSync(join(folder, 'go'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
    process.chdir(folder);
    try {
      const env = { ...process.env, PATH: `.::${process.env['PATH']}`, GOTOOLCHAIN: 'path', GOPROXY: 'off' };
      expect(askGo(env).version).toBe(version);
    } finally {
      process.chdir(before);
    }
  });
});

describe('an unusable Go', () => {
  it.each([
    ['echo go1.21.5; echo /go', 'The "go" on the PATH is go1.21.5.'],
    ['echo go1.22.2; echo /go', 'go env -w GOTOOLCHAIN='],
    ['echo "flag provided but not defined: -C" >&2; exit 2', 'is go1.19 or older.'],
    ['echo "cannot find GOROOT" >&2; exit 2', '"go env" failed: cannot find GOROOT'],
    ['echo go1.25.0; echo /nowhere', 'The standard library is missing from /nowhere.'],
  ])('that does "%s" is named as the cause', (script, cause) => {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-go-test-'));
    writeFileSync(join(folder, 'go'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    expect(() => askGo({ PATH: folder })).toThrow(cause);
  });
});
