/** The TypeScript compiler. It's large, so it's loaded only when needed. */
export type TypeScript = typeof import('typescript');

/** Loads the compiler. */
export async function loadTypeScript(): Promise<TypeScript> {
  const module = (await import('typescript')) as TypeScript & { readonly default?: TypeScript };
  return module.default ?? module;
}
