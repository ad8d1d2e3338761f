import { msg } from '@lockstep/sentences';
import type { ChildKeeper, LabInfo } from '@lockstep/test-harness/runner';
import { Option, type Command } from 'commander';
import { UsageError } from '../../terminal/exit.ts';
import { localize, type Io } from '../../terminal/io.ts';
import {
  collect,
  envOption,
  forceOption,
  join,
  joinPatterns,
  parseCount,
  parseMinutesOrNone,
  referenceOption,
  trustOption,
} from '../../terminal/options.ts';
import { DEFAULT_SEEDS, parseCountOrRandom } from '../../terminal/seed-option.ts';
import { nextCommand } from '../../terminal/shell.ts';
import type { TestRequest } from '../../testing/plan/prepare.ts';
import { isSearchOnly, requestOf, type TestFlags } from '../../testing/plan/request.ts';

/** Options that only make sense for one lab. */
const FOR_ONE = ['patch', 'suite', 'watch', 'step'] as const;

const EXAMPLES = [
  ['test raft --watch --advance', 'Continue at your step, and test it whenever you save.'],
  ['test raft --impl work/raft --part A', 'See the points of one part.'],
  ['test -run 3A', "Test a Go solution of MIT's lab, in its folder."],
] as const;

/** Adds `lockstep test`. */
export function addTest(program: Command, io: Io, settle: (status: number) => void): void {
  const command = program
    .command('test')
    .description("Run a lab's tests on your code in TypeScript or Go, and explain any failures.")
    .argument(
      '[labs...]',
      'the lab or assignment, e.g. raft; you can name several (default: all that you have begun in --impl or here)',
    )
    .optionsGroup('Which code:')
    .option(
      '--impl <folder>',
      'the code to test (default: the solution that you are in, or else the reference); for several labs, a ' +
        'folder with one subfolder per lab',
    )
    .addOption(referenceOption())
    .option('--patch <file>', 'test the reference with this bug file applied')
    .option(
      '--with <layer=folder>',
      'use this for a lower layer: a folder, "reference", or a compatible lab, as in raft=paxos',
      collect,
    )
    .optionsGroup('Which tests:')
    .option('--suite <file>', 'also run the tests in this file; may be repeated', collect)
    .addOption(trustOption())
    .option(
      '--part <letter>',
      "run only these parts, e.g. A, A,B or MIT's 3A; part 0 has the first steps, if the lab has any",
      join,
    )
    .option(
      '--test <pattern>',
      'run only tests whose id equals, contains or matches this (* is a wildcard); separate several with ' +
        'commas',
      joinPatterns,
    )
    .option('--run <pattern>', "run the counterparts of MIT's tests that match this, as with go test -run")
    .addOption(
      new Option('--step <n>', 'run only the tests of this step of the handout').conflicts([
        'part',
        'test',
        'run',
      ]),
    );
  withRunOptions(withSeedOptions(command));
  withRaceOptions(command)
    .addOption(envOption())
    .addHelpText('before', () => {
      const examples = EXAMPLES.map(
        ([words, what]) => `  # ${localize(io, what)}\n  ${nextCommand(io, words)}`,
      );
      return [localize(io, 'Examples:'), ...examples, ''].join('\n');
    })
    .addHelpText(
      'after',
      `\n${localize(io, 'The flags of go test work too: -run, -race, -count, -failfast and -v.')}`,
    )
    .action(async (given: readonly string[], flags: TestFlags) =>
      settle(
        await run(
          io,
          given,
          requestOf(io, flags, (name) => command.getOptionValueSource(name) === 'cli'),
        ),
      ),
    );
}

function withSeedOptions(command: Command): Command {
  return command
    .optionsGroup('Which seeds:')
    .addOption(
      new Option('--seeds <n>', 'run each test with n seeds; "random" draws 5 new ones each time')
        .default(DEFAULT_SEEDS)
        .argParser(parseCountOrRandom),
    )
    .addOption(
      new Option('--first-seed <n>', 'start at this seed, e.g. to split a long run; or "random"')
        .default(1)
        .argParser(parseCountOrRandom),
    )
    .addOption(
      new Option('--seed <seed>', 'run each test with only this seed').conflicts(['seeds', 'firstSeed']),
    )
    .option(
      '--minutes <n>',
      'try new seeds for this long, to find rare failures; 0 skips the check of a fix',
      parseMinutesOrNone,
    );
}

function withRunOptions(command: Command): Command {
  return command
    .optionsGroup('How to run:')
    .option(
      '--jobs <n>',
      'how many processes to run at once (default: one per core, as memory allows)',
      parseCount,
    )
    .option('--bail', 'stop at the first failure')
    .option('--watch', 'run again whenever your code changes')
    .addOption(
      new Option(
        '--advance',
        'watch your code from your step or --step, and move on whenever a step passes',
      ).implies({ watch: true }),
    )
    .optionsGroup('Output:')
    .option('--json <file>', 'write the results as JSON (lockstep-test/1, see docs/results-schema.md)')
    .option('--junit <file>', 'write the results as JUnit XML')
    .addOption(forceOption())
    .option('--reached', 'also list the lines of the implementation that no run executed')
    .option(
      '--logs',
      'print what your code logs in one run of each test: one that failed, or else the first',
    );
}

function withRaceOptions(command: Command): Command {
  const failOnRace = new Option(
    '--fail-on-race',
    'for Go: like --race, but exit with 1 if there is a data race',
  );
  return command
    .optionsGroup('Go:')
    .option(
      '--race',
      'for Go: check every run for data races (default: a few runs, unless the tests are short)',
    )
    .option('--no-race', "for Go: don't check for data races")
    .addOption(failOnRace.implies({ race: true }));
}

async function run(io: Io, given: readonly string[], asked: TestRequest): Promise<number> {
  const options =
    asked.watch && asked.impl !== undefined
      ? { ...asked, impl: (await import('../../code/own-work.ts')).folderToWatch(asked.impl) }
      : asked;
  const { startEarly } = await import('@lockstep/test-harness/early');
  const { PACKAGE_LABS } = await import('../../../../../test-harness/runner/src/language-files.ts');
  const forOne = FOR_ONE.find((name) => options[name] !== undefined && options[name] !== false);
  const start = (ids: readonly string[], areSeveral: boolean): Promise<ChildKeeper[]> => {
    if (areSeveral && forOne !== undefined)
      throw new UsageError(msg`--${forOne} works with only one lab at a time.`);
    if (isSearchOnly(options)) return Promise.resolve([]);
    // Reusing children between changes, labs or a step's runs keeps their code optimized.
    const isKept = options.watch || areSeveral || options.step !== undefined;
    // A single test may be a single run, which needs only one child process.
    const children = options.test !== undefined && !isKept ? 1 : options.jobs;
    const impl = (options.reference ?? options.patch) === undefined ? (options.impl ?? '.') : undefined;
    return startEarly(ids, options.suite ?? [], children, isKept ? undefined : 1, impl);
  };
  const named = [...new Set(given.map((name) => PACKAGE_LABS.get(name)?.id ?? name))];
  let early = named.length === 0 ? undefined : start(named, given.length > 1);
  try {
    const { chooseCode } = await import('../../code/choose-code.ts');
    const { choiceOf } = await import('../../testing/plan/prepare.ts');
    const labs = await labsFor(named, options);
    const isResumed = options.advance === true && given.length === 0 && options.impl === undefined;
    const names = isResumed ? [(await import('./latest-work.ts')).labToResume(labs)] : given;
    const code = options.watch ? 'own' : 'around';
    const chosen = await chooseCode(labs, names, options, { code, tests: choiceOf(options) });
    await checkReports(chosen[0].options);
    const [[{ isFound = false }], ids] = [chosen, chosen.map(({ lab }) => lab.id)];
    if (isResumed) io.err(localize(io, msg`Continuing with the lab ${chosen[0].lab.id}.`));
    if (isFound) io.err(localize(io, msg`Found work on these labs: ${ids.join(', ')}`));
    const areSeveral = Math.max(given.length, ids.length) > 1 || (isFound && forOne === undefined);
    early ??= start(ids, areSeveral);
    if ((options.step ?? options.advance) !== undefined)
      chosen[0] = (await import('./step-option.ts')).withSteps(io, chosen[0]);
    if (isSearchOnly(options))
      return await (await import('./several.ts')).searchEachLab(io, labs, chosen, options.minutes ?? 0);
    if (areSeveral) return await (await import('./several.ts')).testSeveral(io, labs, chosen, options, early);
    return await (await import('../../testing/test.ts')).test(io, labs, chosen[0], early);
  } finally {
    for (const keeper of (await early) ?? []) await keeper.close();
  }
}

async function checkReports(options: TestRequest): Promise<void> {
  const { checkReportFiles } = await import('../../testing/plan/report-files.ts');
  const layers = (options.with ?? []).map((choice) => choice.slice(choice.indexOf('=') + 1));
  checkReportFiles(options, [options.impl, options.patch, ...(options.suite ?? []), ...layers]);
}

/** Loads only the lab under test, to save time. With --with or --patch, any lab may be needed. */
async function labsFor(ids: readonly string[], options: TestRequest): Promise<readonly LabInfo[]> {
  const { engine } = await import('@lockstep/runs');
  const isPlain = ids.length === 1 && options.with === undefined && options.patch === undefined;
  // If the lab is broken, `usableLabs` records why.
  const labs = isPlain ? await engine.discoverLabs(ids[0]).catch(() => []) : [];
  return labs.length === 0 ? (await import('../../labs/choose.ts')).usableLabs() : labs;
}
