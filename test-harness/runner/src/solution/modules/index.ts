/**
 * The modules that a solution may import. Node's own can't enter the sandbox, so the `node` folder has them as ordinary
 * source. That source and p-queue's are bundled into the solution, and each boot evaluates them on its own timers.
 */
export { moduleDeclarations } from './declarations.ts';
export { isModuleFile, MODULES, type ImportableModule } from './names.ts';
export { moduleNotices, moduleSources } from './sources.ts';
