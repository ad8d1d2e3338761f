import { posix } from 'node:path';
import type { MapReduceTester } from '../../years.ts';
import { HOME, standardFiles } from '../../files/descriptors.ts';
import { contentsOf, unlessFailing, type Inode } from '../../files/file-system.ts';
import { addOwnFiles } from '../../run/own-files.ts';
import type { Application } from './applications.ts';

/** The first difference between the output and that of a sequential run. */
export interface Difference {
  readonly kind: 'none' | 'missing' | 'twice' | 'wrong' | 'foreign';
  readonly key: string;
  /** The line that was found, and the files that have a line with its key. */
  readonly found: string;
  readonly paths: readonly string[];
  readonly expected: string;
  /** How many of the right lines are missing. */
  readonly missing: number;
}

/** `os.CreateTemp` appends many digits, so these are the names that a solution meant as its output. */
const FINAL_NAME = /^mr-out-\d\d?(?:\.txt)?$/;

/** The files of one job, laid out as the year's tester does, and the output that they should end up with. */
export class Folder {
  readonly files = standardFiles();
  /** The current folder of the workers, and that of the coordinator. */
  readonly path: string;
  readonly coordinatorPath: string;
  /** The text of each input, by the path that the coordinator gets. */
  readonly inputs = new Map<string, string>();
  /** What Reduce must get for each key, with the input that each value comes from. */
  readonly groups = new Map<string, { readonly value: string; readonly input: string }[]>();
  readonly #expected = new Map<string, string>();
  readonly #isGoTest: boolean;

  constructor({ isGoTest }: MapReduceTester, texts: ReadonlyMap<string, string>, application: Application) {
    this.#isGoTest = isGoTest;
    this.path = `${HOME}/src/${isGoTest ? 'mr/mr-tmp-job' : 'main/mr-tmp'}`;
    this.coordinatorPath = isGoTest ? posix.dirname(this.path) : this.path;
    for (const name of ['main', 'mr', 'mrapps']) this.files.createFolders(`${HOME}/src/${name}`);
    this.files.createFolders(this.path);
    for (const [name, text] of texts) {
      const input = `${isGoTest ? '../../main' : '..'}/${name}`;
      this.inputs.set(input, text);
      this.files.write(this.files.create(posix.join(this.path, input), 'file'), 0, Buffer.from(text));
      for (const [key, value] of application.map(input, text))
        this.groups.getOrInsert(key, []).push({ value, input });
    }
    addOwnFiles(this.files);
    for (const [key, group] of this.groups)
      this.#expected.set(key, `${key} ${application.reduce(group.map(({ value }) => value))}`);
  }

  find(path: string): Inode | undefined {
    return unlessFailing(() => this.files.find(path));
  }

  /** Returns a path as a worker would write it. */
  nameOf(path: string): string {
    return path.startsWith(`${HOME}/src/`) ? posix.relative(this.path, path) || '.' : path;
  }

  /** Compares the files that MIT's tester would read. */
  difference(): Difference | undefined {
    return this.#compare(this.#outputs(this.path));
  }

  /** True if the output is right, or would be without temporary files whose names start with `mr-out`. */
  get isComplete(): boolean {
    return this.difference() === undefined || this.differenceOfFinalFiles() === undefined;
  }

  /** Like {@link difference}, without temporary files. */
  differenceOfFinalFiles(): Difference | undefined {
    return this.#compare(this.#outputs(this.path).filter(([path]) => FINAL_NAME.test(posix.basename(path))));
  }

  #outputs(folder: string): [path: string, file: Inode][] {
    const pattern = this.#isGoTest ? /^mr-out-\d$/ : /^mr-out/;
    return [...(this.find(folder)?.entries ?? [])].flatMap(([name, inode]): [string, Inode][] => {
      if (inode.entries === undefined) return pattern.test(name) ? [[`${folder}/${name}`, inode]] : [];
      return this.#isGoTest && folder.length < 1024 ? this.#outputs(`${folder}/${name}`) : [];
    });
  }

  #compare(outputs: readonly (readonly [string, Inode])[]): Difference | undefined {
    const missing = new Map(this.#expected);
    const places = new Map<string, string>();
    let first: Omit<Difference, 'missing'> | undefined;
    for (const [path, file] of outputs) {
      // A right file is far smaller than this.
      for (const [found] of contentsOf(file)
        .toString('latin1', 0, 1 << 18)
        .matchAll(/[^\n]+/g)) {
        const [key = ''] = found.split(' ', 1);
        const expected = this.#expected.get(key) ?? '';
        const earlier = places.get(key);
        places.set(key, path);
        if (found === expected && missing.delete(key)) continue;
        const kind = found === expected ? 'twice' : expected === '' ? 'foreign' : 'wrong';
        first ??= { kind, key, found, expected, paths: [...new Set([earlier ?? path, path])] };
      }
    }
    for (const [key, expected] of missing)
      first ??= { kind: outputs.length === 0 ? 'none' : 'missing', key, found: '', expected, paths: [] };
    return first && { ...first, missing: missing.size };
  }
}
