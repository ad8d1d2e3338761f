/* An error may come from another realm, as in Jest, so nothing here uses `instanceof`. */
import { fileURLToPath, pathToFileURL } from 'node:url';

const TOOLS = /@?vitest|vite(-node)?|tsx|@?jest[a-z-]*|(@cspotcode[\\/])?source-map-support/;
/** Node and test runners use the machine on behalf of `console.log`, assertions and stack traces. */
export const TOOLING = new RegExp(String.raw`(^|[( ])node:|[\\/]node_modules[\\/](${TOOLS.source})[\\/]`);
const IN_A_LIBRARY = /[\\/]node_modules[\\/]/;
const INSTALLED_HARNESS = /[\\/]node_modules[\\/](lockstep|chai|expect)[\\/]/;
/** The harness in a clone, as URLs and as paths. They're whole, because a user's project may have a `libs/api` too. */
const HARNESS_SOURCES: readonly string[] = ['test-harness/simulator', 'libs/api', 'tools/simulate']
  .map((folder) => new URL(`../../../${folder}/src/`, import.meta.url))
  .flatMap((url) => {
    const path = fileURLToPath(url);
    // Node escapes more characters of a path than a URL does, such as brackets.
    return [url.href, pathToFileURL(path).href, path, path.replaceAll('\\', '/')];
  });

const ALWAYS_A_MISTAKE = /^(TypeError|ReferenceError|NotPlainData|AssertionError)\b/;
/** People throw these on purpose too. */
const SOMETIMES_A_MISTAKE = /^(RangeError|SyntaxError|URIError|DataCloneError)$/;
/** The engine throws these without a frame of its own. */
const FROM_AN_OPERATOR =
  /^(Maximum call stack size exceeded|Invalid (array|string) length|Division by zero)$/;

/** Lists the frames of an error's stack, innermost first. */
export function framesOf(error: unknown): string[] {
  const lines = String(Object(error).stack).split('\n');
  return lines.filter((line) => /^\s+at /.test(line)).map((line) => line.trim());
}

function isUsers(frame: string): boolean {
  const isHarness = INSTALLED_HARNESS.test(frame) || HARNESS_SOURCES.some((folder) => frame.includes(folder));
  return /:\d+/.test(frame) && !TOOLING.test(frame) && !isHarness;
}

/** Returns the lines of the user's code and its libraries in an error's stack. */
export function usersFrames(error: unknown): string {
  return framesOf(error).filter(isUsers).join('\n');
}

/** Names a programming error. Returns `undefined` for an error that was thrown on purpose. */
export function mistakeIn(error: unknown): string | undefined {
  const { name = '', message = '' }: Partial<Error> = Object(error);
  // Jest's assertions have no name of their own.
  if ('matcherResult' in Object(error)) return 'AssertionError';
  if (!SOMETIMES_A_MISTAKE.test(name)) return ALWAYS_A_MISTAKE.exec(name)?.[0];
  const [thrower = ''] = framesOf(error);
  return FROM_AN_OPERATOR.test(message) || !isUsers(thrower) || IN_A_LIBRARY.test(thrower) ? name : undefined;
}
