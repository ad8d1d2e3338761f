/*
 * Type-checks the samples in a handout's steps. A sample is a fragment, so it's compiled as one more method of a class
 * in that step's worked solution. It passes if it fits one of those classes without an error.
 */
import { solutionTypes, submissionCompilerOptions } from '@lockstep/cli/labs/submission-types';
import type { Files } from '@lockstep/handouts/files';
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { makeFolder, ROOT } from '../../../cli/test/run-cli.ts';
import { writeSources } from '../../src/solutions/folders.ts';

export interface Sample {
  readonly name: string;
  readonly text: string;
  /** The code that the sample belongs in. */
  readonly code: Files;
  /** The variables that the sample may use without declaring them, as a list of parameters. */
  readonly variables: string;
}

/** A sample in one class: a range of lines in a file. */
interface Attempt {
  readonly file: string;
  readonly className: string;
  readonly firstLine: number;
  readonly lastLine: number;
}

/** Returns a complaint about each sample that fits no class, with the errors of the class that it fits best. */
export function checkSamples(samples: readonly Sample[]): string[] {
  const folder = makeFolder();
  const attempts = samples.map((sample, i) => writeAttempts(folder, String(i), sample));
  const errors = typeErrorsIn(folder);
  return samples.flatMap(({ name }, i) => {
    const results = (attempts[i] ?? []).map(({ file, className, firstLine, lastLine }) => ({
      className,
      own: errors.filter((error) => error.file === file && error.line >= firstLine && error.line <= lastLine),
    }));
    const [best] = results.sort((a, b) => a.own.length - b.own.length);
    if (best === undefined) return `${name}: its step's code has no class`;
    return best.own.map(({ message }) => `${name}, in ${best.className}: ${message}`);
  });
}

/** Writes a copy of the sample's code, with the sample in each of its classes. */
function writeAttempts(root: string, subfolder: string, sample: Sample): Attempt[] {
  const members = asMembers(sample);
  const declared = membersIn(members).map(nameOf);
  const attempts: Attempt[] = [];
  const files: Record<string, string> = {};
  for (const [path, text] of Object.entries(sample.code)) {
    let written = '';
    for (const statement of parse(text).statements) {
      if (!ts.isClassDeclaration(statement)) {
        written += statement.getFullText();
        continue;
      }
      // If the sample declares a member that the solution has too, the sample's counts.
      const kept = statement.members.filter((member) => !declared.includes(nameOf(member)));
      written += text.slice(statement.pos, statement.members.pos);
      written += `${kept.map((member) => member.getFullText()).join('')}\n`;
      const firstLine = lineCount(written);
      written += `${members}}`;
      const [file, className] = [`${subfolder}/${path}`, statement.name?.text ?? path];
      attempts.push({ file, className, firstLine, lastLine: lineCount(written) });
    }
    files[path] = written;
  }
  writeSources(join(root, subfolder), files);
  return attempts;
}

/** Returns a sample as members of a class. Its paragraphs of statements go into one new method. */
function asMembers({ text, variables }: Sample): string {
  // The compiler narrows no types in unreachable code, so a `return` must not cut off the paragraphs below it.
  const reachable = text.replaceAll(/^return /gm, 'if (Date.now()) return ');
  const paragraphs = withLocalImports(reachable).split('\n\n');
  const statements = paragraphs.filter((paragraph) => !declaresMembers(paragraph));
  // The inner block lets a sample declare a variable that is also a parameter.
  const method = `async handoutSample(${variables}) {{\n${statements.join('\n')}\n}}\n`;
  return [...paragraphs.filter(declaresMembers), method].join('\n');
}

/** Recognizes a paragraph that starts with a field such as `raft: Raft`, or with a method such as `async get(`. */
function declaresMembers(paragraph: string): boolean {
  const code = paragraph.replace(/^(\/\/.*\n)*/, '');
  return /^((private|readonly) |\w+[?!]?: |async \w+\()/.test(code);
}

function membersIn(text: string): readonly ts.ClassElement[] {
  return parse(`class Sample {${text}}`).statements.find(ts.isClassDeclaration)?.members ?? [];
}

function nameOf(member: ts.ClassElement): string {
  return member.name?.getText() ?? 'constructor';
}

function parse(text: string): ts.SourceFile {
  return ts.createSourceFile('code.ts', text, ts.ScriptTarget.Latest, true);
}

function lineCount(text: string): number {
  return text.split('\n').length;
}

/** Rewrites a sample's imports as declarations that may stand inside a method. */
function withLocalImports(text: string): string {
  return text.replaceAll(
    /^import (type )?\{(.*)\} from ('.*');$/gm,
    (_, allTypes, names: string, from: string) => {
      const declarations = names.split(',').map((item) => {
        const name = item.replace('type ', '').trim();
        const isType = allTypes !== undefined || item.includes('type ');
        return isType
          ? `type ${name} = import(${from}).${name};`
          : `const { ${name} } = await import(${from});`;
      });
      return declarations.join(' ');
    },
  );
}

function typeErrorsIn(cwd: string): { file: string; line: number; message: string }[] {
  const api = join(cwd, '.types');
  mkdirSync(join(api, 'lib'), { recursive: true });
  for (const [name, text] of Object.entries(solutionTypes())) writeFileSync(join(api, name), text);
  const include = ['**/*.ts', join(api, 'globals.d.ts')];
  writeFileSync(
    join(cwd, 'tsconfig.json'),
    JSON.stringify({ compilerOptions: submissionCompilerOptions(api), include }),
  );
  // After a syntax error, the compiler checks no types, and every other sample would pass. This file then shows it.
  writeFileSync(join(cwd, 'canary.ts'), 'const wrong: string = 1;');
  // The text tells the reader to import this type.
  writeFileSync(join(cwd, 'imports.d.ts'), "type Raft = import('@lockstep/api').Raft;");
  const compiler = join(ROOT, 'node_modules/typescript-native/bin/tsc');
  const options = { cwd, encoding: 'utf8', maxBuffer: Infinity } as const;
  const { stdout, stderr } = spawnSync(
    process.execPath,
    [compiler, '--pretty', 'false', '--checkers', '1'],
    options,
  );
  if (!stdout.includes('canary.ts')) throw new Error(`The compiler checked no types:\n${stdout}${stderr}`);
  return [...stdout.matchAll(/^(.+)\((\d+),\d+\): error (.*)/gm)].map(
    ([, file = '', line, message = '']) => ({
      file,
      line: Number(line),
      message,
    }),
  );
}
