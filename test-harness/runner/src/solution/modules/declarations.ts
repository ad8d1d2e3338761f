import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { OWN_FOLDER, pQueueFiles } from './sources.ts';

/**
 * Returns one .d.ts file that declares all importable modules. It needs the language's types, and those of a solution's
 * globals.
 */
export function moduleDeclarations(): string {
  return `${readFileSync(join(OWN_FOLDER, 'node-modules.d.ts'), 'utf8')}\n${pQueueDeclarations()}`;
}

/** Joins p-queue's own files, because an ambient module can't have relative imports. */
function pQueueDeclarations(): string {
  const files = pQueueFiles('.d.ts').filter(([name]) => name !== 'lower-bound.d.ts');
  const joined = files
    .map(([name, text]) => (name === 'index.d.ts' ? text : text.replace(/^export default /m, 'export ')))
    .join('\n')
    .replace(/^(?:(?:import|export) .* from '\.\/.*'|export \{\});\n/gm, '')
    .replace(/^export declare /gm, 'export ');
  return `declare module 'p-queue' {\n${joined}}\n`;
}
