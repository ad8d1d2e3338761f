import { msg, type Text } from '@lockstep/sentences';
import { displayWidth, wrap } from '@lockstep/test-harness/text';
import { Command, Help, Option, type Argument } from 'commander';
import manifest from '../../../package.json' with { type: 'json' };
import { addAutograder } from './commands/autograder/command.ts';
import { addBackup } from './commands/backup/command.ts';
import { addBugs } from './commands/bugs/command.ts';
import { addChaos } from './commands/chaos/command.ts';
import { addCheck } from './commands/check/command.ts';
import { addCompare } from './commands/compare/command.ts';
import { addCourse } from './commands/course/command.ts';
import { addDemo } from './commands/demo/command.ts';
import { addExplore } from './commands/explore/command.ts';
import { addGrade } from './commands/grade/command.ts';
import { addGuest } from './commands/guest/command.ts';
import { addLabs } from './commands/labs/command.ts';
import { addMistakes } from './commands/mistakes/command.ts';
import { addMr } from './commands/mr/command.ts';
import { addMutants } from './commands/mutants/command.ts';
import { addNew } from './commands/new/command.ts';
import { addReplay } from './commands/replay/command.ts';
import { addResults } from './commands/results/command.ts';
import { addRun } from './commands/run/command.ts';
import { addSite } from './commands/site/command.ts';
import { addSolution } from './commands/solution/command.ts';
import { addSubmit } from './commands/submit/command.ts';
import { addTest } from './commands/test/command.ts';
import { addTour } from './commands/tour/command.ts';
import { addView } from './commands/view/command.ts';
import { addWorker } from './commands/worker/command.ts';
import { languageNamed, LANGUAGES, type Language } from './language/language.ts';
import { lackingCommands } from './system/edition.ts';
import { notesOn, withTranslatableErrors } from './terminal/commander-texts.ts';
import { UsageError } from './terminal/exit.ts';
import { exitHelp } from './terminal/exit-help.ts';
import { expandHome } from './terminal/home.ts';
import { localize, type Io } from './terminal/io.ts';
import { InvalidValue } from './terminal/options.ts';

/** Sets the command's exit status. */
type Settle = (status: number) => void;

/** The commands, in the order of `--help`. */
const GROUPS = [
  [
    'For students:',
    [
      addTour,
      addSite,
      addDemo,
      addLabs,
      addNew,
      addTest,
      addReplay,
      addView,
      addExplore,
      addMistakes,
      addSolution,
      addSubmit,
      addCompare,
      addGuest,
    ],
  ],
  ['For teachers:', [addCourse, addGrade, addAutograder, addWorker, addResults, addBugs, addMutants]],
  ['For real clusters:', [addRun, addBackup, addChaos, addCheck, addMr]],
] as const;

/**
 * Defines the commands and their options. Each command loads its code only when it runs, which keeps `--help` fast.
 */
export function makeProgram(io: Io, settle: Settle, lacks = lackingCommands()): Command {
  const translate = (text: Text): string => localize(io, text);
  const program = new Command('lockstep')
    .description(
      "Graded labs in distributed systems, in TypeScript or as MIT's 6.5840 in Go. Test your code, debug a " +
        'failure, or grade a class.',
    )
    .hook('preAction', (_, command) => expandHome(command))
    .exitOverride()
    .configureOutput({
      writeOut: (text) => io.out(text.replace(/\n$/, '')),
      writeErr: (text) => io.err(text.trimEnd()),
      // `run` prints the error that Commander then throws, which has a code.
      outputError: () => undefined,
    })
    .showSuggestionAfterError()
    .version(
      `lockstep ${manifest.version}, Node ${process.versions.node}`,
      '-V, --version',
      'print the version',
    )
    .addOption(languageOption())
    .hook('preSubcommand', (_, command) => {
      if (lacks.includes(command.name()))
        throw new UsageError(
          msg`Your course's package has no "${command.name()}", because it needs our solutions.`,
        );
    })
    .configureHelp(helpIn(translate, lacks))
    .addHelpText('afterAll', ({ command }) => exitHelp(command, translate));
  for (const [heading, commands] of GROUPS) {
    program.commandsGroup(heading);
    for (const add of commands) add(program, io, settle);
  }
  program.commandsGroup('Help:').helpCommand('help [command]', 'Show the help for a command.');
  const commands = program.commands.flatMap((command) => [command, ...command.commands]);
  for (const command of commands) command.copyInheritedSettings(program);
  for (const { options } of [program, ...commands]) options.forEach(withTranslatableErrors);
  return program;
}

/** The help lists our own language tags, but equivalent ones are accepted too. */
function languageOption(): Option {
  const title = 'the language of the output (default: from LANG or the system)';
  return new Option('--lang <tag>', title).choices(LANGUAGES).argParser((tag): Language => {
    const language = languageNamed(tag);
    if (language === undefined) throw new InvalidValue(msg`Allowed choices are ${LANGUAGES.join(', ')}.`);
    return language;
  });
}

/** Translates the titles and descriptions in the help, but not the names of commands and options. */
function helpIn(translate: (text: Text) => string, lacks: readonly string[]): Partial<Help> {
  const help = new Help();
  // Commander's own minimum leaves the options of `test` unwrapped at 60 columns.
  help.minWidthToWrap = 20;
  const describe = (parameter: Option | Argument): string =>
    translate(parameter.description) + translate(notesOn(parameter));
  return {
    displayWidth,
    minWidthToWrap: help.minWidthToWrap,
    visibleCommands: (command) =>
      help.visibleCommands(command).filter((one) => command.parent !== null || !lacks.includes(one.name())),
    // Commander breaks lines only at spaces, and Chinese has none.
    boxWrap: (text, width) =>
      displayWidth(text) === text.length || width < help.minWidthToWrap
        ? help.boxWrap(text, width)
        : wrap(text, width).join('\n'),
    styleTitle: translate,
    styleOptionText: (text) => (text === '[options]' ? translate(text) : text),
    styleSubcommandText: (text) => (text === '[command]' ? translate(text) : text),
    commandDescription: (command) => translate(help.commandDescription(command)),
    subcommandDescription: (command) => translate(help.subcommandDescription(command)),
    optionDescription: describe,
    argumentDescription: describe,
  };
}
