import type { NetworkModel } from '../faults/network-model.ts';
import { rejectInOwnTest } from './check-log.ts';
import type { Part, Test } from './types.ts';

/** The id of the ungraded part that holds a student's own tests. */
export const OWN_PART = 'T';

/** The id of the part that holds declared tests with points. */
const HIDDEN_PART = 'H';

const MAX_NAME = 60;

const TITLES = { [OWN_PART]: 'Your own tests (not graded)', [HIDDEN_PART]: 'Hidden tests' };

/** Reports whether a file in a work folder holds the student's own tests. Such a file is never part of the code. */
export function isOwnTest(path: string): boolean {
  return /\.lockstep\.ts$/i.test(path);
}

/** The options of a test. */
export interface TestOptions<Settings> extends Pick<Test<unknown>, 'timeLimitMs' | 'budget' | 'safety'> {
  /** The number of servers, which are named `n1`, `n2` and so on. Default 3. */
  readonly servers?: number;
  /** The lab's settings, such as the number of clients. */
  readonly settings?: Settings;
  /** Default: a fast network that loses nothing. */
  readonly network?: NetworkModel;
  /** What a failure's report says about the test. Default: its title. */
  readonly about?: string;
  /** For a teacher's hidden test, which goes into part H. */
  readonly points?: number;
}

const OPTIONS = ['servers', 'settings', 'network', 'about', 'points', 'timeLimitMs', 'budget'];

/** A test that `test` has declared. */
export interface DeclaredTest extends Test<unknown> {
  /** True if its function calls `expect` somewhere. */
  readonly hasChecks?: boolean;
}

/** The script of a test. */
type Body<Script> = (cluster: Script) => Promise<void>;

/** Declares a test. It runs once for each seed, and the lab's judges check every run. */
export interface DeclareTest<Script, Settings> {
  (title: string, body: Body<Script>): void;
  (title: string, options: TestOptions<Settings>, body: Body<Script>): void;
}

const declared = new Map<keyof typeof TITLES, Test<unknown>[]>();

/** Makes a lab's `test` function. With `known`, a student's test can have only those settings. */
export function testsOf<Script, Settings extends object = Record<string, unknown>>(
  lab: string,
  known?: Readonly<Record<keyof Settings, true>>,
): DeclareTest<Script, Settings> {
  return (title: string, ...rest: [Body<Script>] | [TestOptions<Settings>, Body<Script>]) => {
    const options = rest.length === 1 ? {} : rest[0];
    const run = rest.length === 1 ? rest[0] : rest[1];
    const name = typeof title === 'string' ? nameOf(title) : '';
    if (name === '' || typeof run !== 'function')
      throw new TypeError('test() takes a title, optionally some options, and then a function');
    const { network, settings, ...plain } = options;
    const part = options.points === undefined ? OWN_PART : HIDDEN_PART;
    rejectInOwnTest("test() inside another test would never run; move it to the file's top level");
    if (part === OWN_PART) rejectUnknown('option', options, OPTIONS);
    if (part === OWN_PART && known !== undefined)
      rejectUnknown('setting', settings ?? {}, Object.keys(known));
    const test: DeclaredTest = {
      id: `${lab}/${part}/${name}`,
      title,
      about: title,
      points: 0,
      servers: 3,
      ...plain,
      ...(network === undefined ? {} : { network: () => network }),
      settings: { ...settings },
      // A compiler may turn the call into `expect2(` or `(0, kit.expect)(`.
      hasChecks: /\bexpect\d*\)?\(/.test(withoutComments(String(run))),
      run: (cluster) => run(cluster as Script),
    };
    declared.getOrInsert(part, []).push(test);
  };
}

/** Returns the tests that have been declared since the last call. */
export function takeDeclaredParts(): Part<unknown>[] {
  const parts = [...declared].map(([id, tests]) => ({ id, title: TITLES[id], tests }));
  declared.clear();
  return parts;
}

function rejectUnknown(kind: string, given: object, names: readonly string[]): void {
  const unknown = Object.keys(given).find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new TypeError(`test() has no ${kind} "${unknown}"; use ${names.join(', ')}`);
}

/** Reports whether a source file calls `test`. */
export function declaresTests(source: string): boolean {
  return /(?<![.\w])test\s*\(|\btest as\b|\* as\b/.test(withoutComments(source));
}

function withoutComments(source: string): string {
  return source.replace(/\/\*[^]*?\*\/|\/\/.*/g, '');
}

/** Reports whether a title has letters that a test's id can't have, such as Chinese ones. */
export function hasForeignLetters(title: string): boolean {
  return /(?![a-z])\p{L}/iu.test(title);
}

/** The name is part of file names, so it's short and in ASCII. A checksum stands for whatever that leaves out. */
function nameOf(title: string): string {
  const words = (title.toLowerCase().match(/[a-z0-9]+/g) ?? []).join('-');
  if (words.length <= MAX_NAME && !hasForeignLetters(title)) return words;
  let sum = 0;
  for (const character of title) sum = (sum * 31 + (character.codePointAt(0) ?? 0)) % 60_000_011;
  return `${words.slice(0, MAX_NAME)}-${sum.toString(36)}`.replace(/^-|-(?=-)/g, '');
}
