/* Node 26, the sandbox and a solution's types must agree with the one list of what a solution has. */
import { execFileSync } from 'node:child_process';
import { runInNewContext } from 'node:vm';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import { restrictMembers } from '../../../test-harness/runner/src/compartment/restrict.ts';
import { LANGUAGE, namesIn, PLATFORM, UNNAMED } from '../../../test-harness/runner/src/solution/list.ts';
import { REASONS, refusalOf } from '../../../test-harness/runner/src/solution/refusals.ts';
import { logsOf, runOne } from '../../../test-harness/runner/test/run/echo.ts';
import { solutionTypes, submissionCompilerOptions } from '../src/labs/submission-types.ts';

/** Defines `names()`, which lists a realm's globals and their members, such as `Map` and `Map.prototype.get`. */
const WALK = String.raw`
const unnamed = {
  TypedArray: Object.getPrototypeOf(Uint8Array),
  Generator: Object.getPrototypeOf(function* () {}),
  AsyncGenerator: Object.getPrototypeOf(async function* () {}),
};
const membersOf = (object, except) => Object.getOwnPropertyNames(object).filter((key) => !except.test(key));
function names(skips) {
  const found = [];
  for (const name of [...Object.getOwnPropertyNames(globalThis), ...Object.keys(unnamed)]) {
    if (!(name in unnamed)) found.push(name);
    if (name === 'globalThis' || skips.includes(name)) continue;
    const value = unnamed[name] ?? globalThis[name];
    if (Object(value) !== value) continue;
    const isNamespace = typeof value === 'object' && !(name in unnamed);
    for (let at = value; at !== Object.prototype; at = isNamespace ? Object.getPrototypeOf(at) : Object.prototype)
      found.push(...membersOf(at, /^(constructor|length|name|prototype|_[a-z]\w+)$/).map((key) => name + '.' + key));
    if (value.prototype)
      found.push(...membersOf(value.prototype, /^constructor$/).map((key) => name + '.prototype.' + key));
  }
  return found;
}`;

const REFUSED_GLOBALS = [...REASONS.keys()].filter((name) => /^\w+$/.test(name));
const SKIPS = JSON.stringify([...REFUSED_GLOBALS, '__lockstepApi']);

/** What a plain Node has. A script from standard input would also see Node's modules as globals. */
const IN_NODE = JSON.parse(
  execFileSync(process.execPath, ['--input-type=module'], {
    input: `${WALK}\nprocess.stdout.write(JSON.stringify(names(${SKIPS})));`,
    encoding: 'utf8',
  }),
) as string[];

const ALLOWED = Object.entries({ ...LANGUAGE, ...UNNAMED, ...PLATFORM }).flatMap(([name, members]) => [
  ...(name in UNNAMED ? [] : [name]),
  ...namesIn('own' in members ? members.own : '').map((key) => `${name}.${key}`),
  ...namesIn('prototype' in members ? members.prototype : '').map((key) => `${name}.prototype.${key}`),
]);

/** V8 puts `stack` on each error, and we do so with an exception's name and message. */
const OF_INSTANCES = [
  'Error.prototype.stack',
  'DOMException.prototype.message',
  'DOMException.prototype.name',
];

/** Runs code in the sandbox that logs each item of a list. */
async function listed(code: string): Promise<string[]> {
  const row = await runOne(
    `${WALK}
    export default (host: any) => { for (const line of ${code}) host.log.info(line); return {}; };`,
    {
      runs: [{ test: 'echo/A/single', seed: '1' }],
    },
  );
  expect(row.verdict).toMatchObject({ status: 'pass' });
  return logsOf(row);
}

function programOf(source: string): ts.Program {
  const files = new Map(Object.entries(solutionTypes()).map(([name, text]) => [`/api/${name}`, text]));
  files.set('/own.ts', source);
  const settings = { ...submissionCompilerOptions('/api'), skipLibCheck: false, noErrorTruncation: false };
  const { options } = ts.convertCompilerOptionsFromJson(settings, '/');
  const host = { ...ts.createCompilerHost(options), fileExists: (path: string) => files.has(path) };
  host.directoryExists = () => true;
  host.getSourceFile = (path, version) => ts.createSourceFile(path, files.get(path) ?? '', version);
  return ts.createProgram(['/api/globals.d.ts', '/own.ts'], options, host);
}

function errorsOf(program: ts.Program): string[] {
  return ts.getPreEmitDiagnostics(program).map(({ file, start = 0, messageText }) => {
    const line = file?.text.split('\n')[file.getLineAndCharacterOfPosition(start).line];
    return `${line}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`;
  });
}

describe("Node's globals and their members", () => {
  it('are each allowed or refused by name', () => {
    expect(IN_NODE.length).toBeGreaterThan(700);
    expect(IN_NODE.filter((name) => !ALLOWED.includes(name) && !REASONS.has(name))).toEqual([]);
    expect(ALLOWED.filter((name) => REASONS.has(name))).toEqual([]);
  });

  it('are in the sandbox exactly if they are allowed', async () => {
    const found = (await listed(`Map.groupBy(names(${SKIPS}), (_, i) => i >> 3).values().map(String)`))
      .flatMap((line) => line.split(','))
      .filter((name) => !REASONS.has(name) && name !== '__lockstepApi');
    // A node's own constructor inherits these from the class that all nodes share.
    const inherited =
      await listed(`['AbortSignal.abort', 'AbortSignal.any', 'Event.NONE', 'Event.CAPTURING_PHASE',
      'Event.AT_TARGET', 'Event.BUBBLING_PHASE']
      .filter((name) => name.split('.')[1] in globalThis[name.split('.')[0]])`);
    expect([...found, ...inherited, ...OF_INSTANCES].toSorted()).toEqual(ALLOWED.toSorted());
  });

  it('keep their symbols in the sandbox', async () => {
    const kinds = await listed(`[
      [].values()[Symbol.dispose], (async function* () {})()[Symbol.asyncDispose], Map[Symbol.species],
      new DisposableStack()[Symbol.dispose], Object[Symbol.for('harden')],
    ].map((value) => typeof value)`);
    expect(kinds).toEqual(['function', 'function', 'function', 'function', 'undefined']);
  });

  it('have types if they are allowed, and the types have no error of their own', () => {
    const uses = ALLOWED.map((name) => {
      const [, global = '', prototype, member] = /^(\w+)(\.prototype)?(?:\.(.*))?$/.exec(name) ?? [];
      if (member === undefined) return `void ${global};`;
      if (global.endsWith('Generator')) return `void ({} as ${global}).${member};`;
      if (global === 'Iterator' && prototype !== undefined) return `void [].values().${member};`;
      return `void ${name.replace(/^TypedArray/, 'Int8Array')};`;
    });
    expect(errorsOf(programOf(uses.join('\n')))).toEqual([]);
  });

  it('have no types unless they are allowed', () => {
    const program = programOf('');
    const checker = program.getTypeChecker();
    const file = program.getSourceFile('/own.ts') as ts.SourceFile;
    const isRefused = (member: ts.Symbol): boolean =>
      checker.getTypeOfSymbol(member).symbol?.name === 'Refused';
    const membersOf = (type: ts.Type): string[] =>
      checker
        .getPropertiesOfType(type)
        .filter((member) => !isRefused(member))
        .map(({ name }) => name);
    const typed = checker.getSymbolsInScope(file, ts.SymbolFlags.Value).flatMap((symbol) => {
      const type = checker.getTypeOfSymbol(symbol);
      if (REASONS.has(symbol.name) || symbol.name === 'globalThis' || symbol.name.startsWith('"')) return [];
      const prototype = type.getProperty('prototype');
      const members = prototype === undefined ? [] : membersOf(checker.getTypeOfSymbol(prototype));
      const statics = type.flags & ts.TypeFlags.Object ? membersOf(type) : [];
      return [symbol.name, ...[...statics, ...members].map((member) => `${symbol.name} ${member}`)];
    });
    // A type also has the members that an instance inherits, or has of its own.
    const known = new Set([...ALLOWED.map((name) => name.split('.').at(-1)), 'prototype', 'constructor']);
    const ofInstances =
      /^(RegExp lastIndex|\w+ cause|AggregateError errors|SuppressedError (error|suppressed))$/;
    const unknown = typed.filter((name) => !known.has(name.split(' ').at(-1)) && !name.includes('@'));
    expect(typed.length).toBeGreaterThan(700);
    expect(unknown.filter((name) => !ofInstances.test(name))).toEqual([]);
  });
});

describe('a refused name', () => {
  it('shows its reason in a type error', () => {
    const names = [...REASONS.keys()].filter((name) => !/^(Object|Function)\b|\$\W/.test(name));
    const uses = names.map((name) => `${name.replace('Timeout.prototype', 'setTimeout(() => {})')}.member;`);
    const errors = errorsOf(programOf(uses.join('\n')));
    expect(errors).toEqual(names.map((name) => expect.stringContaining(String(refusalOf(name)))));
  });

  it('throws its reason, if it is a member or a function that exists for `instanceof`', async () => {
    const members = [...REASONS.keys()].filter(
      (name) => name.includes('.') && !/^(Timeout|Object)\./.test(name),
    );
    const functions = ['eval', 'Function()', 'Float16Array', 'Float32Array', 'Float64Array'];
    const thrown = await listed(`${JSON.stringify([...members, ...functions])}.map((name) => {
      try { name.replace('()', '').split('.').reduce((holder, key) => holder[key], globalThis)(); }
      catch (error) { return error.message; }
    })`);
    expect(thrown).toEqual([...members, ...functions].map((name) => String(refusalOf(name))));
  });

  it.each([
    ['Buffer.from("a")', 'Buffer'],
    ['new WeakRef({})', 'WeakRef'],
    ['Temporal.Now.instant()', 'Temporal'],
    ['class Log extends ReadableStream {} new Log()', 'ReadableStream'],
    ['setTimeout(() => {}, 1).unref()', 'Timeout.prototype.unref'],
  ])('is explained in the report of %s', async (code, name) => {
    const { verdict } = await runOne(`export default () => { ${code}; return {}; };`);
    expect(JSON.stringify(verdict)).toContain(JSON.stringify(String(refusalOf(name))).slice(1, -1));
  });
});

it('a member that a later engine adds is removed', () => {
  const realm = runInNewContext('Math.later = Map.prototype.later = Map[Symbol("later")] = 1; globalThis');
  restrictMembers({ Math: realm.Math, Map: realm.Map, TypedArray: 0, Generator: 0 });
  expect([realm.Math.later, realm.Map.prototype.later]).toEqual([undefined, undefined]);
  expect(Object.getOwnPropertySymbols(realm.Map)).toEqual([Symbol.species]);
});
