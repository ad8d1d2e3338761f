/**
 * Returns the compiler options for a submission. Both editors and the type check in `lockstep test` use them.
 *
 * @param api the folder with the sources of `@lockstep/api`, relative to the tsconfig.json.
 */
export function submissionCompilerOptions(api: string): object {
  return {
    target: 'es2022',
    lib: ['es2023'],
    types: [],
    module: 'preserve',
    moduleResolution: 'bundler',
    moduleDetection: 'force',
    allowImportingTsExtensions: true,
    resolveJsonModule: true,
    noEmit: true,
    strict: true,
    noUncheckedIndexedAccess: true,
    skipLibCheck: true,
    paths: { '@lockstep/api': [`${api}/index.ts`], '@lockstep/api/globals': [`${api}/globals.d.ts`] },
  };
}
