import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tree } from '@nx/devkit';
import { format, type FormatConfig } from 'oxfmt';
import { namesOf, render, type Names } from './names.ts';

const TEMPLATES = join(import.meta.dirname, 'files');
const CONTRACTS = 'libs/api/src/index.ts';

/**
 * Generates a working lab: labs/NAME, its reference in libs/NAME, its contract in libs/api, and a graded example. The
 * lab tests a small placeholder system for its author to replace.
 */
export async function lab(tree: Tree, options: { readonly name: string }): Promise<() => void> {
  const names = namesOf(options.name);
  refuseTaken(tree, names);
  for (const template of templateFiles()) {
    const path = render(template.replace(/\.template$/, ''), names);
    await write(tree, path, render(readFileSync(join(TEMPLATES, template), 'utf8'), names));
  }
  await write(tree, CONTRACTS, (tree.read(CONTRACTS, 'utf8') ?? '') + contractExport(names));
  return () => console.log(nextSteps(names));
}

/** Rejects a name that is already used by a package, or by a type in TypeScript, the API or a template. */
function refuseTaken(tree: Tree, { name, Name }: Names): void {
  const folders = ['labs/', 'libs/', 'tools/', 'test-harness/', ''].map((group) => `${group}${name}`);
  for (const taken of [...folders, `libs/api/src/${name}.ts`]) {
    if (tree.exists(taken)) throw new Error(`${taken} already exists. Choose another name.`);
  }
  const code = templateFiles()
    .filter((path) => path.endsWith('.ts.template'))
    .map((path) => readFileSync(join(TEMPLATES, path), 'utf8'));
  const word = new RegExp(`\\b${Name}\\b`);
  if (Name in globalThis || [tree.read(CONTRACTS, 'utf8') ?? '', ...code].some((text) => word.test(text))) {
    throw new Error(`The name ${Name} is already used in a lab's code: choose a name other than ${name}.`);
  }
}

/** Lists the templates, relative to their folder. */
function templateFiles(): string[] {
  return globSync('**/*.template', { cwd: TEMPLATES }).sort();
}

async function write(tree: Tree, path: string, text: string): Promise<void> {
  const isFormatted = /\.(ts|json)$/.test(path);
  const style = JSON.parse(tree.read('.oxfmtrc.json', 'utf8') ?? '{}') as FormatConfig;
  tree.write(path, isFormatted ? (await format(path, text, style)).code : text);
}

function contractExport({ name, Name, NAME }: Names): string {
  const values = `export { ${NAME}_CONTRACT } from './${name}.ts';\n`;
  return `${values}export type { ${Name}, ${Name}Factory } from './${name}.ts';\n`;
}

function nextSteps({ name }: Names): string {
  return [
    '',
    `Created the lab ${name}. It tests a small placeholder system for you to replace. Next:`,
    '',
    '  npm install                 links the new packages',
    `  npx lockstep test ${name}    runs the suite on the reference`,
    `  npx lockstep bugs ${name}    shows which test catches which bug`,
    `  npm run hashes -- ${name}    pins the trace hashes; repeat it whenever you change a test`,
    '',
    `labs/${name}/AUTHORING.md lists the files to replace.`,
    'labs/README.md explains how to write the handout and its worked solution.',
    '',
  ].join('\n');
}
