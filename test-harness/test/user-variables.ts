/** Where programs and temporary files are, and the tests' own settings from environment.ts. */
const LOCAL = /^(PATH|HOME|TMPDIR|LANG|GIT_CONFIG_(GLOBAL|NOSYSTEM))$/;
/** How npm reaches its registry: through a proxy, or at a mirror with its own certificate authority. */
const NETWORK = /^((https?|no)_proxy|npm_config_registry|NODE_EXTRA_CA_CERTS)$/i;

/** Returns the variables for a command that a test starts as a user would, without those of npm, Nx and vitest. */
export function userVariables(): Record<string, string> {
  const variables: Record<string, string> = {};
  for (const [name, value = ''] of Object.entries(process.env))
    if (LOCAL.test(name) || NETWORK.test(name)) variables[name] = value;
  return variables;
}
