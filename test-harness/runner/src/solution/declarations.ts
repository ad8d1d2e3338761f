/*
 * The types of a solution's language: TypeScript's own library, cut down to the list. A solution is checked with these
 * instead of a `lib` setting, so its types depend neither on an editor's version of TypeScript nor on a later one.
 *
 * The library's files are formatted uniformly, so patterns find their declarations. Loading the compiler for that
 * would add half a second to `lockstep new`.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { dependencyFolder } from '../repo.ts';
import { LANGUAGE } from './list.ts';
import { moduleDeclarations } from './modules/declarations.ts';
import { REASONS, refusalOf, refusedMembersOf } from './refusals.ts';

const COMMENT = String.raw`(?:^ */\*\*(?:(?!\*/)[^])*\*/\n)?`;
const LICENSE = /^\/\*![^]*?\*\/\n/;
const REFERENCE = /^\/\/\/ <reference lib="(.*)" \/>\n/gm;
const VALUE = new RegExp(String.raw`${COMMENT}^declare (?:var|function) (\w+).*\n`, 'gm');
const NAMESPACE = new RegExp(String.raw`${COMMENT}^declare namespace (\w+) \{\n[^]*?^\}\n`, 'gm');
const INTERFACE = /^interface (\w+) \{\n[^]*?^\}\n/gm;
const MEMBER = new RegExp(String.raw`${COMMENT}^ {4}(?:readonly )?(?:"(.+)"|([\w$]+))[(:].*;\n`, 'gm');

/** Returns the declarations of the language and the importable modules, by file. They replace TypeScript's library. */
export function languageDeclarations(): Record<string, string> {
  // Node has no `Symbol.metadata`.
  const library = readLibrary('esnext', new Set(['esnext.decorators']));
  const license = LICENSE.exec(library[0] ?? '')?.[0] ?? '';
  const notice = `${license}// Lockstep has removed what a solution doesn't have.\n`;
  const texts = library.map((text) => listedPartOf(text.replace(LICENSE, '').replace(REFERENCE, '')));
  // A file with an export is a module, which can't share a file with global declarations.
  const { modules = [], scripts = [] } = Object.groupBy(texts, (text) =>
    /^export /m.test(text) ? 'modules' : 'scripts',
  );
  const globals = scripts.join('').replace(/\n{3,}/g, '\n\n');
  return {
    'lib/language.d.ts': notice + globals + namespaceTypesFor(globals),
    ...Object.fromEntries(modules.map((text, i) => [`lib/language-${i + 2}.d.ts`, notice + text])),
    'lib/refused.d.ts': refusedDeclarations(),
    'modules.d.ts': moduleDeclarations(),
  };
}

/** Reads a file of TypeScript's library, after the files that it refers to, unless they are `seen`. */
function readLibrary(name: string, seen: Set<string>): string[] {
  if (seen.has(name)) return [];
  seen.add(name);
  const text = readFileSync(join(dependencyFolder('typescript'), `lib/lib.${name}.d.ts`), 'utf8');
  const before = [...text.matchAll(REFERENCE)].flatMap(([, other = '']) => readLibrary(other, seen));
  return [...before, text];
}

function listedPartOf(text: string): string {
  const ifListed = (declaration: string, name: string): string =>
    Object.hasOwn(LANGUAGE, name) ? declaration : '';
  return text.replace(VALUE, ifListed).replace(NAMESPACE, ifListed).replace(INTERFACE, withoutRefusedMembers);
}

function withoutRefusedMembers(declaration: string, name: string): string {
  const holder = name.endsWith('Constructor') ? name.replace(/Constructor$/, '') : `${name}.prototype`;
  const refused = refusedMembersOf(holder);
  if (refused.length === 0) return declaration;
  return declaration.replace(MEMBER, (member, quoted?: string, plain?: string) =>
    refused.includes(quoted ?? plain ?? '') ? '' : member,
  );
}

/** Methods such as `toLocaleString` mention the types of a refused namespace, for arguments that they ignore here. */
function namespaceTypesFor(text: string): string {
  const mentioned = new Set(text.match(/(?<=: |\| )[A-Z]\w*\.[A-Z]\w*/g));
  return mentioned
    .values()
    .map((type) => type.split('.'))
    .filter(([namespace = '']) => REASONS.has(namespace))
    .map(([namespace, name]) => `declare namespace ${namespace} { type ${name} = unknown; }\n`)
    .toArray()
    .join('');
}

/** The interfaces that declare the members of these holders. Those of `Object` and `Function` just have no type. */
const INTERFACES: Readonly<Record<string, string>> = {
  console: 'Console',
  crypto: 'Crypto',
  performance: 'Performance',
  RegExp: 'RegExpConstructor',
  'RegExp.prototype': 'RegExp',
  'Date.prototype': 'Date',
  'Timeout.prototype': 'Number',
};

/** Declares each refused name with a type that has no members. A use of it is an error that shows the reason. */
function refusedDeclarations(): string {
  const typeOf = (name: string): string => `Refused<${JSON.stringify(String(refusalOf(name)))}>`;
  const globals = REASONS.keys()
    .filter((name) => /^\w+$/.test(name))
    .map((name) => `declare const ${name}: ${typeOf(name)};`);
  const members = Object.entries(INTERFACES).flatMap(([holder, type]) =>
    refusedMembersOf(holder).map(
      (member) =>
        `interface ${type} { readonly ${JSON.stringify(member)}: ${typeOf(`${holder}.${member}`)} }`,
    ),
  );
  // Otherwise the compiler would advise installing Node's types.
  const modules = `declare module 'node:*' {
  const refused: Refused<"A solution can't import this module. Run a test to see what to use instead">;
  export = refused;
}`;
  return ['interface Refused<Reason> { readonly reason: Reason }', ...globals, ...members, modules, ''].join(
    '\n',
  );
}
