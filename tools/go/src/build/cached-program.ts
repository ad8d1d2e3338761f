/* Go caches packages, but it links a program again each time, and our source passes would run again too. */
import { writeWhole } from '@lockstep/files';
import { digestSources } from '@lockstep/test-harness/load';
import { cacheFolderHere } from '@lockstep/test-harness/programs';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { glue } from '../source/workspace.ts';
import { builderSources } from './builder.ts';
import { OVERLAY } from './overlay.ts';
import type { Toolchain } from './toolchain.ts';

/** Go removes from its cache what it hasn't used for five days. */
const GO_KEEPS_MS = 5 * 24 * 3600 * 1000;

/** The latest program of one kind in the cache. Each kind has one file, so the cache doesn't grow with each edit. */
export class CachedProgram {
  /** Programs with the same prefix use the same build of Go's standard library. */
  readonly #prefix: string;
  readonly #path: string;
  readonly #digest: string;

  constructor(workspace: ReadonlyMap<string, string>, go: Toolchain, isForRaces: boolean) {
    const short = (...texts: string[]): string => digestSources([['', texts.join('\0')]]).slice(0, 8);
    const runtime = ['step-runtime.go', 'order-runtime.go', 'locks-runtime.go'].map((name) => glue(name));
    const edits = `${isForRaces} ${workspace.has(OVERLAY)} ${runtime.join('')}`;
    this.#prefix = `go-program-${short(go.version, go.root, edits)}-`;
    // The first line of a main package's file is the same for all solutions of a lab.
    this.#path = join(
      cacheFolderHere(),
      this.#prefix + short(workspace.get('main.go')?.split('\n')[0] ?? ''),
    );
    this.#digest = digestSources([...workspace, ...builderSources()]);
  }

  /** False if Go will have to compile its standard library first. */
  get hasLibrary(): boolean {
    const isRecent = (name: string): boolean =>
      Date.now() - (statSync(join(cacheFolderHere(), name), { throwIfNoEntry: false })?.mtimeMs ?? 0) <
      GO_KEEPS_MS;
    return readdirSync(cacheFolderHere()).some((name) => name.startsWith(this.#prefix) && isRecent(name));
  }

  /** Returns the program if it was built from the same sources. */
  read(): string | undefined {
    const text = statSync(this.#path, { throwIfNoEntry: false }) && readFileSync(this.#path, 'latin1');
    return text?.startsWith(this.#digest) === true ? text.slice(this.#digest.length) : undefined;
  }

  /** Without a program, this only notes that Go has compiled its library. */
  write(program?: string): void {
    writeWhole(this.#path, program === undefined ? '' : this.#digest + program, { isScratch: true });
  }
}
