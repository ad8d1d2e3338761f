/* Ways to hide a copy. The results parse, but needn't run. */
import { transformSync } from 'esbuild';
import ts from 'typescript';
import { declarationsOf, tokensOf } from '../../go/src/source/tokens.ts';
import type { Files } from '../src/similarity/tokens.ts';

/** Changes one file, and may split it. */
type Disguise = (text: string, isGo: boolean) => string | string[];

const parse = (text: string): ts.SourceFile =>
  ts.createSourceFile('a.ts', text, ts.ScriptTarget.Latest, true);

function nodesOf(node: ts.Node): ts.Node[] {
  return [node, ...node.getChildren().flatMap(nodesOf)];
}

/** Replaces ranges that don't overlap. */
function edited(text: string, edits: readonly (readonly [from: number, to: number, text: string])[]): string {
  return edits
    .toSorted(([a], [b]) => b - a)
    .reduce((all, [from, to, next]) => all.slice(0, from) + next + all.slice(to), text);
}

function declarations(text: string, isGo: boolean): string[] {
  if (!isGo) return parse(text).statements.map((statement) => statement.getText());
  return declarationsOf(tokensOf(text)).map((tokens) => {
    const { at = 0, text: last = '' } = tokens.at(-1) ?? {};
    return text.slice(tokens[0]?.at, at + last.length);
  });
}

const GO_WORDS = (
  'package import func type struct var const if else for range return go defer select switch case default break ' +
  'continue chan map interface nil true false len make append copy delete close panic'
).split(' ');

function renamed(text: string, isGo: boolean): string {
  const other = (name: string): string => `my${Buffer.from(name).toString('hex')}`;
  if (isGo) {
    const names = tokensOf(text).filter(
      ({ text: word }) => /^[a-z_]/i.test(word) && !GO_WORDS.includes(word),
    );
    return edited(
      text,
      names.map(({ text: word, at }) => [at, at + word.length, other(word)]),
    );
  }
  const names = nodesOf(parse(text)).filter(ts.isIdentifier);
  return edited(
    text,
    names.map((name) => {
      const field = ts.isShorthandPropertyAssignment(name.parent) ? `${name.text}: ` : '';
      return [name.getStart(), name.end, field + other(name.text)];
    }),
  );
}

function reformatted(text: string, isGo: boolean): string {
  if (!isGo) return transformSync(text, { loader: 'ts', minifyWhitespace: true, legalComments: 'none' }).code;
  return tokensOf(text)
    .map(({ text: word }) => (word === '\n' ? ';' : `${word} `))
    .join('');
}

function reordered(text: string, isGo: boolean): string {
  const classes = isGo ? [] : parse(text).statements.filter(ts.isClassDeclaration);
  const methodsReversed = edited(
    text,
    classes.map(({ members }) => [
      members.pos,
      members.end,
      members
        .map((one) => one.getText())
        .reverse()
        .join('\n'),
    ]),
  );
  return declarations(methodsReversed, isGo).reverse().join('\n');
}

/** Adds unused functions that make the file twice as long, and a dead statement after every few real ones. */
export function padded(text: string, isGo: boolean, every = 6): string {
  const ends = isGo
    ? tokensOf(text).flatMap(({ text: word, at }) =>
        word === '\n' && /^\n\t[^}]/.test(text.slice(at, at + 3)) ? at : [],
      )
    : nodesOf(parse(text)).flatMap((node) =>
        ts.isStatement(node) && ts.isBlock(node.parent) ? node.end : [],
      );
  const dead = isGo ? '\nif false { _ = 0 }' : '\nif (false) void 0;';
  const operator = (n: number): string => '+-*/%&|^'.charAt(Math.floor(Math.abs(Math.sin(n)) * 1e6) % 8);
  const unused = Array.from({ length: text.length / 120 }, (_, i) => {
    const sum = Array.from({ length: 12 }, (__, j) => `a ${operator(text.length + 12 * i + j)} `).join('');
    return isGo
      ? `func unused${i}(a int) int { return ${sum}1 }`
      : `function unused${i}(a) { return ${sum}1; }`;
  });
  const edits = ends.filter((_, i) => i % every === 0).map((end) => [end, end, dead] as const);
  return [edited(text, edits), ...unused].join('\n');
}

/** Rewrites each class as a function. `owner` replaces `this.`, and `declare` begins a member. */
function withoutClasses(
  text: string,
  owner: string,
  declare: (name: string, isMethod: boolean) => string,
): string {
  const rewritten = (member: ts.ClassElement): string => {
    const name = member.name?.getText().replace('#', '') ?? 'init';
    if (ts.isPropertyDeclaration(member))
      return `${declare(name, false)} ${member.initializer?.getText() ?? 'null'};`;
    if (!ts.isFunctionLike(member) || !('body' in member)) return '';
    const start = declare(name, true);
    const parameters = member.parameters.map((one) => one.getText()).join();
    return `${start}(${parameters}) ${start.endsWith('=') ? '=>' : ''} ${member.body?.getText() ?? '{}'};`;
  };
  const classes = parse(text).statements.filter(ts.isClassDeclaration);
  return edited(
    text,
    classes.map((one) => [
      one.getStart(),
      one.end,
      `function make() {\n${one.members.map(rewritten).join('\n')}\n}`,
    ]),
  ).replace(/\bthis\.#?/g, owner);
}

/** Other styles for the same TypeScript, by name. */
export const STYLES: Readonly<Record<string, (text: string) => string>> = {
  'a closure with functions': (text) =>
    withoutClasses(text, '', (name, isMethod) => (isMethod ? `function _${name}` : `let _${name} =`)),
  'a closure with arrow functions': (text) => withoutClasses(text, '', (name) => `let _${name} =`),
  'a closure over one object': (text) => withoutClasses(text, 'self.', (name) => `self.${name} =`),
  'a class with one field for its state': (text) => text.replace(/\bthis\.#?(?=\w+\b(?!\())/g, 'this.state.'),
  'a default export': (text) =>
    `export default { make() {\n${text.replace(/^export (default )?/gm, '')}\n} };`,
};

/** The disguises, by name. */
export const DISGUISES: Readonly<Record<string, Disguise>> = {
  renamed,
  reformatted,
  reordered,
  'split into files': declarations,
  'padded with dead code': padded,
};

/** Applies a disguise to all files. */
export function disguised(files: Files, disguise: Disguise): Files {
  return new Map(
    [...files].flatMap(([path, text]) =>
      [disguise(text, path.endsWith('.go'))]
        .flat()
        .map((part, i) => [i === 0 ? path : `${i}-${path}`, part] as const),
    ),
  );
}
