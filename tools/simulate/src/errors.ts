/* An error may come from another realm, as in Jest, so nothing here uses `instanceof`. */

/** Node and test runners use the machine on behalf of `console.log`, assertions and stack traces. */
export const TOOLING =
  /(^|[( ])node:|node_modules[\\/](@?vitest|vite(-node)?|tsx|@?jest[a-z-]*|(@cspotcode[\\/])?source-map-support)[\\/]/;
const HARNESS =
  /[\\/]((simulator|libs[\\/]api|tools[\\/]simulate)[\\/]src|node_modules[\\/](lockstep|chai|expect))[\\/]/;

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
  return /:\d+/.test(frame) && !TOOLING.test(frame) && !HARNESS.test(frame);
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
  return FROM_AN_OPERATOR.test(message) || !isUsers(thrower) || thrower.includes('node_modules')
    ? name
    : undefined;
}
