import { describe, expect, it } from 'vitest';
import { nextFallbacks } from '../src/source/fallbacks.ts';
import { portToWasm } from '../src/source/other-systems.ts';
import { replacedPackage } from '../src/source/replacements.ts';
import { NO_FALLBACKS } from '../src/source/workspace.ts';

const FILES = new Map([
  ['raft/test.go', 'package raft\nimport "testing"\ntype Test struct{ t *testing.T }\n'],
  ['raft/raft_test.go', 'package raft\nvar patience = time.Second\n'],
  ['vendor/example.org/tty/tty_darwin.go', 'package tty\nfunc size() {}\n'],
]);
const WITH_PORT = { testers: [], toPort: ['vendor/example.org/tty'] };

describe('after a compile error', () => {
  it.each([
    ['raft/raft.go:1:1: undefined: Test', { testers: ['raft/test.go'], toPort: [] }],
    ['raft/raft.go:1:1: undefined: patience', { testers: ['raft/raft_test.go', 'raft/test.go'], toPort: [] }],
    ['vendored/example.org/tty/tty.go:1:1: undefined: size', WITH_PORT],
    ['imports vendored/example.org/tty: build constraints exclude all Go files in /tmp', WITH_PORT],
  ])('such as %s, the build tries once more', (errors, expected) => {
    expect(nextFallbacks(errors, FILES, NO_FALLBACKS)).toEqual(expected);
    expect(nextFallbacks(errors, FILES, expected)).toBeUndefined();
  });

  it("that no file can mend, the build doesn't try again", () => {
    expect(nextFallbacks('raft/raft.go:1:1: undefined: typo', FILES, NO_FALLBACKS)).toBeUndefined();
  });
});

it("chooses Linux's files for WebAssembly, by their names and by their constraints", () => {
  const files = { 'a_linux.go': '', 'a_wasm.go': '', 'b.go': '//go:build unix && !wasip1\n// linux' };
  expect(Object.fromEntries(portToWasm(Object.entries(files)))).toEqual({
    'a_linux_wasip1.go': '',
    'b.go': '//go:build wasip1 && !never\n// linux',
  });
});

it("prefers a package's files for browsers, unless they call JavaScript", () => {
  const files = { 'a_js.go': '', 'b.go': '// +build linux aix\n// +build !js', 'c.go': '// +build js plan9' };
  expect(Object.fromEntries(portToWasm(Object.entries(files)))).toEqual({
    'a_js_wasip1.go': '',
    'b.go': '// +build linux aix\n// +build !wasip1',
    'c.go': '// +build wasip1 plan9',
  });
  const calling = portToWasm(Object.entries({ ...files, 'a_js.go': 'import "syscall/js"' }));
  expect(calling).toContainEqual(['b.go', '// +build wasip1 aix\n// +build !js']);
});

it.each([
  ['replace example.org/x => ../third/x', 'third/x/list'],
  ['replace (\n\texample.org/x v1.0.0 => "../third/x/"\r\n)', 'third/x/list'],
  ['// replace example.org/x => ../third/x', undefined],
  ['replace example.org/x => ../../third/x', undefined],
])('follows %j to %s', (directive, folder) => {
  const files = new Map([
    ['src/go.mod', `module course\n${directive}\n`],
    ['third/x/list/list.go', 'package list\n'],
  ]);
  expect(replacedPackage(files, 'example.org/x/list')).toBe(folder);
});
