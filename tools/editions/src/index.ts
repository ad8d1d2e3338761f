/**
 * Builds the installable packages: `lockstep`, with all programs prebuilt, and `@lockstep/linearizability`.
 *
 * @packageDocumentation
 */
export { makePrograms } from './programs.ts';
export { packLinearizability, packLockstep } from './pack.ts';
