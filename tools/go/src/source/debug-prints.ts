import { declaredNames, filesIn, identifiersOf, type Files } from './solution.ts';

/** Stands in for the skeleton's util.go, which students don't upload unless they have changed it. */
export function missingDebugPrints(files: Files, folder: string): string[] {
  const all = filesIn(files, folder);
  if (all.some(([path]) => `/${path}`.endsWith('/util.go'))) return [];
  const texts = all.map(([, text]) => text);
  const [declared, used] = [declaredNames(texts), identifiersOf(texts)];
  const code = texts.join('\n');
  const hasDotImport = /^[ \t]*(?:import )?\. "/m.test(code);
  if (declared.has('DPrintf') || hasDotImport) return [];
  // The constant was a number in the earlier years.
  const off = /\bDebug *[>=!]=? *\d/.test(code) ? '0' : /\bif !?Debug\b/.test(code) ? 'false' : undefined;
  return [
    ...(used.has('DPrintf') ? ['func DPrintf(string, ...interface{}) (int, error) { return 0, nil }'] : []),
    ...(off === undefined || declared.has('Debug') ? [] : [`const Debug = ${off}`]),
  ];
}
