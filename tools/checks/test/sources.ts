import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import typescript from 'typescript';
import { ownModule, REPO_ROOT } from '../../../test-harness/runner/src/repo.ts';

/** The module that discovers labs from their folders. Tests that use it run code that they don't import. */
const FINDS_LABS = 'test-harness/runner/src/run/labs.ts';

/** Code that mentions this path starts the command line as a process. */
const COMMAND = 'tools/cli/bin/lockstep.mjs';
const PROGRAM = 'tools/cli/src/program.ts';

/** The labs behind a package's tests, if that isn't just the package itself. */
const LABS_OF: Readonly<Record<string, readonly string[]>> = {
  'labs/consensus': ['labs/paxos', 'labs/raft'],
  // It imports the other lab's picture, and Nx counts a lab's reference as a part of that lab.
  'labs/reshard': ['labs/reshard', 'labs/shardkv'],
};

/** The sources of this repository and their imports, including type imports. */
export class Sources {
  readonly #imports = new Map<string, readonly string[]>();
  readonly #listings = new Map<string, string[]>();
  readonly #packages: readonly string[];

  /** @param packages the folders of all packages. */
  constructor(packages: readonly string[]) {
    this.#packages = packages.toSorted((a, b) => b.length - a.length);
  }

  /** The folder of a file's package. */
  packageOf(path: string): string | undefined {
    return this.#packages.find((folder) => path.startsWith(`${folder}/`));
  }

  /** Returns a source file of a package, for a test to change. */
  oneOf(folder: string): string | undefined {
    return this.#files(folder).find((path) => !path.includes('/test/'));
  }

  /**
   * The files that a package's tests run, outside a full run. These are their imports and the labs that they
   * discover.
   */
  behindTests(folder: string): ReadonlySet<string> {
    const seen = new Set<string>();
    const tests = this.#files(`${folder}/test`).filter((path) => !path.endsWith('.full.test.ts'));
    this.#visit(seen, tests);
    // The harness's own tests use that module too, but on labs of their own.
    const asksForLabs = (path: string): boolean => /\b(?:discoverLabs|sweepTests)\(/.test(textOf(path));
    if (folder.startsWith('test-harness') ? !tests.some(asksForLabs) : !seen.has(FINDS_LABS)) return seen;
    const all = this.#packages.filter((one) => existsSync(join(REPO_ROOT, one, 'lab.ts')));
    const isLab = folder.startsWith('labs/');
    for (const lab of isLab ? (LABS_OF[folder] ?? [folder]) : all) this.#visitLab(seen, lab);
    return seen;
  }

  /** The packages that contain these files, and every package that they import directly or indirectly. */
  packagesBehind(files: ReadonlySet<string>): ReadonlySet<string> {
    const found = new Set([...files].flatMap((path) => this.packageOf(path) ?? []));
    for (const folder of found) {
      const own = this.#files(folder).filter((path) => !path.includes('/test/'));
      for (const path of own.flatMap((one) => this.#importsOf(one)))
        found.add(this.packageOf(path) ?? folder);
    }
    return found;
  }

  #visit(seen: Set<string>, paths: readonly string[]): void {
    for (const path of paths) if (!seen.has(path)) this.#visit(seen.add(path), this.#importsOf(path));
  }

  /** A lab, its reference, and the labs below it. */
  #visitLab(seen: Set<string>, folder: string): void {
    const file = join(folder, 'lab.ts');
    const text = textOf(file);
    const [, reference = ''] = /reference: '(.*)'/.exec(text) ?? [];
    const [, layers = ''] = /layers: \[(.*)\]/.exec(text) ?? [];
    this.#visit(seen, [file, join(folder, reference)]);
    for (const [, id = ''] of layers.matchAll(/'(.*?)'/g)) this.#visitLab(seen, `labs/${id}`);
  }

  #importsOf(path: string): readonly string[] {
    const known = this.#imports.get(path);
    if (known !== undefined) return known;
    const text = textOf(path);
    const { importedFiles } = typescript.preProcessFile(text, true, true);
    const imports = importedFiles
      .map(({ fileName }) => (fileName.startsWith('.') ? join(dirname(path), fileName) : own(fileName)))
      .filter((file) => /\.tsx?$/.test(file) && existsSync(join(REPO_ROOT, file)));
    if (text.includes(`'${COMMAND}'`)) imports.push(PROGRAM);
    this.#imports.set(path, imports);
    return imports;
  }

  #files(folder: string): string[] {
    return this.#listings.getOrInsertComputed(folder, () => this.#list(folder));
  }

  #list(folder: string): string[] {
    if (!existsSync(join(REPO_ROOT, folder))) return [];
    return readdirSync(join(REPO_ROOT, folder), { withFileTypes: true }).flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return this.#isForeign(path) ? [] : this.#files(path);
      return /\.tsx?$/.test(path) ? [path] : [];
    });
  }

  /** A package's folder may contain other packages. */
  #isForeign(path: string): boolean {
    return /\/(node_modules|fixtures|bugs)$/.test(path) || this.#packages.includes(path);
  }
}

/** Resolves the name of one of our packages to its source file. */
function own(specifier: string): string {
  const path = ownModule(specifier);
  return path === undefined ? '' : relative(REPO_ROOT, path);
}

function textOf(path: string): string {
  return readFileSync(join(REPO_ROOT, path), 'utf8');
}
