/*
 * A WASI call can't block, and every program has the same process id. A lab whose programs share files needs both to
 * change. So `go build -overlay` replaces three files of the installed standard library with edited copies.
 */
import { msg } from '@lockstep/sentences';
import { MissingCompiler } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { GATED_CALLS, NOT_YET } from '../files/gate.ts';
import type { Toolchain } from './toolchain.ts';

/** The file that lists a workspace's replacements. */
export const OVERLAY = 'overlay.json';

/** An edit of a file of the standard library. */
export type Patch = readonly [pattern: RegExp, replace: (...matched: string[]) => string];

/** Inserts a statement after the match, which usually opens a block. */
export function first(statement: string): Patch[1] {
  return (start) => `${start} ${statement};`;
}

/** Inserts a statement before the match. */
export function before(statement: string): Patch[1] {
  return (next) => `${statement}; ${next}`;
}

/** Wraps an imported function, so that it's called again for as long as the host puts it off. */
function retried(name: string): Patch {
  const retry = (call: string): string =>
    `for ; ; LockstepAwaitFile() { if errno := ${call}; errno != ${NOT_YET} { return errno } }`;
  // A write passes its data's address as a number. Stacks move while a goroutine waits, so it must take that again.
  if (name.endsWith('write'))
    return [
      new RegExp(String.raw`(?<=errno := )${name}\(.*makeIOVec.*\)$`, 'm'),
      (call = '') => `func() Errno { ${retry(call)} }()`,
    ];
  return [
    new RegExp(String.raw`^func ${name}\((.*)\) Errno$`, 'm'),
    (declaration, parameters = '') => `func now_${name}(${parameters}) Errno
      ${declaration} { ${retry(`now_${name}(${parameters.replace(/(\w+) [^,]+/g, '$1')})`)} }`,
  ];
}

const PATCHES: Readonly<Record<string, readonly Patch[]>> = {
  'syscall/fs_wasip1.go': GATED_CALLS.map(retried),
  'syscall/syscall_wasip1.go': [
    [
      /^func Getpid\(\) int \{[^}]*\}/m,
      () => `var LockstepAwaitFile func()
      var LockstepExit = Exit
      func Getpid() (pid int) {
        digits, _ := Getenv("LOCKSTEP_PID")
        for _, digit := range digits { pid = 10*pid + int(digit-'0') }
        return
      }`,
    ],
  ],
  'os/proc.go': [[/\bsyscall\.Exit\(/, () => 'syscall.LockstepExit(']],
};

/** Adds the overlay to a workspace whose main package needs it. */
export function withOverlay(
  workspace: ReadonlyMap<string, string>,
  go: Pick<Toolchain, 'root' | 'version'>,
): ReadonlyMap<string, string> {
  const isNeeded = workspace.get('main.go')?.includes('syscall.Lockstep') === true;
  return isNeeded ? overlaid(workspace, go, PATCHES, 'run MapReduce') : workspace;
}

/**
 * Adds edited files of the standard library to a workspace. A file that Go lacks starts out empty.
 *
 * @param purpose completes "Lockstep can't", for the error if a patch doesn't fit.
 */
export function overlaid(
  workspace: ReadonlyMap<string, string>,
  go: Pick<Toolchain, 'root' | 'version'>,
  patchesByPath: Readonly<Record<string, readonly Patch[]>>,
  purpose: string,
): ReadonlyMap<string, string> {
  const all = new Map(workspace);
  const earlier = workspace.get(OVERLAY) ?? '{ "Replace": {} }';
  const { Replace: replaced } = JSON.parse(earlier) as { Replace: Record<string, string> };
  for (const [path, patches] of Object.entries(patchesByPath)) {
    const original = join(go.root, 'src', path);
    let text = all.get(`_overlay/${path}`) ?? (existsSync(original) ? readFileSync(original, 'utf8') : '');
    for (const [pattern, replace] of patches) {
      if (!pattern.test(text))
        throw new MissingCompiler(
          msg`Lockstep can't ${purpose} with ${go.version}, because its ${path} has changed.`,
        );
      text = text.replace(pattern, replace);
    }
    all.set((replaced[original] = `_overlay/${path}`), text);
  }
  return all.set(OVERLAY, JSON.stringify({ Replace: replaced }));
}
