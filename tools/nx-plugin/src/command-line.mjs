// @ts-check
// Nx sorts a command line into its own options and the target's arguments. Some words end up in neither group.
import { createRequire } from 'node:module';

/** Loads Nx's modules, and the copy of yargs that they use. */
const load = createRequire(createRequire(import.meta.url).resolve('nx/package.json'));

const ADVICE = `Put all of the target's arguments after "--".`;

/**
 * What Nx's parser makes of a command line.
 *
 * @typedef {object} Parsed
 * @property {string[]} before the target's arguments before any `--`
 * @property {string[] | undefined} after the words after `--`
 * @property {string[]} ignored the flags that Nx accepts in this command, but doesn't use
 * @property {string | undefined} configuration
 */

/**
 * Returns the arguments that the target gets from the words after `nx`. Throws if Nx would drop one.
 *
 * @param {readonly string[]} words
 * @param {(configuration: string) => boolean} isDefined whether any target has this configuration
 * @returns {Promise<string[]>}
 */
export async function targetArguments(words, isDefined) {
  const { before, after, ignored, configuration } = await parse(words);
  if (after !== undefined && before.length > 0)
    throw new Error(`Nx would ignore "${before.join(' ')}". ${ADVICE}`);

  const ownWords = words.includes('--') ? words.slice(0, words.indexOf('--')) : words;
  const taken = ownWords.find((word) => ignored.includes(word.replace(/=.*/s, '')));
  if (taken !== undefined)
    throw new Error(`Nx would take "${taken}" as its own option, and ignore it. ${ADVICE}`);
  if (configuration !== undefined && !isDefined(configuration))
    throw new Error(`No target has the configuration "${configuration}". ${ADVICE}`);
  return after ?? before;
}

/**
 * Uses Nx's own definitions of its commands, so that we need no list of its options.
 *
 * @param {readonly string[]} words
 * @returns {Promise<Parsed>}
 */
async function parse(words) {
  const [name = ''] = words;
  const { yargsRunManyCommand } = load('nx/src/command-line/run-many/command-object');
  const { yargsAffectedCommand } = load('nx/src/command-line/affected/command-object');
  const forMany = [yargsRunManyCommand, yargsAffectedCommand].find(({ command }) => name.startsWith(command));
  if (forMany !== undefined) {
    const joined = load('nx/bin/init-local').rewriteTargetsAndProjects(['node', 'nx', ...words]);
    // Nx has read the standard input already.
    const rest = joined.filter((/** @type {string} */ word) => word !== '--stdin');
    const argv = await parseWith({ ...forMany, command: name }, rest);
    return { before: argv._.slice(1), after: argv['--'], configuration: argv.configuration, ignored: [] };
  }

  const { yargsRunCommand, yargsNxInfixCommand } = load('nx/src/command-line/run/command-object');
  const isRun = name === 'run';
  const argv = await parseWith(isRun ? yargsRunCommand : yargsNxInfixCommand, words);
  const [, second = '-'] = words;
  // vitest has these flags too. Nx prefers the target and the project that are named without a flag.
  const ignored = [
    '--exclude',
    ...(!isRun || second.includes(':') ? ['-t', '--target'] : []),
    ...(!isRun && !second.startsWith('-') ? ['-p', '--project'] : []),
  ];
  return {
    before: argv._.slice(isRun ? 1 : 0),
    after: argv['--'],
    configuration: argv.configuration,
    ignored,
  };
}

/**
 * Returns what a command's handler would get.
 *
 * @param {object} command
 * @param {readonly string[]} words
 * @returns {Promise<{ _: string[], '--'?: string[], configuration?: string }>}
 */
async function parseWith(command, words) {
  let argv = { _: [] };
  // After the handler, yargs moves the words behind `--` to the others.
  const handler = (/** @type {typeof argv} */ given) => void (argv = { ...given, _: [...given._] });
  await load('yargs')()
    .command({ ...command, handler })
    .exitProcess(false)
    .parseAsync(words);
  return argv;
}
