/* Commander words its own errors and notes in English. This file turns them into messages that can be translated. */
import { MessageError, msg, type Text } from '@lockstep/sentences';
import { InvalidArgumentError, type Argument, type CommanderError, type Option } from 'commander';
import { InvalidValue } from './options.ts';

/** An option's value was rejected. */
export class InvalidOption extends MessageError {}

/** Makes an option throw {@link InvalidOption}, because Commander would keep only the English of a parser's reason. */
export function withTranslatableErrors(option: Option): void {
  const { parseArg, flags, argChoices } = option;
  if (parseArg === undefined) return;
  option.argParser((value, previous: unknown) => {
    try {
      return parseArg(value, previous);
    } catch (error) {
      if (!(error instanceof InvalidArgumentError)) throw error;
      const ofCommander = argChoices ? msg`Allowed choices are ${argChoices.join(', ')}.` : error.message;
      const reason = error instanceof InvalidValue ? error.text : ofCommander;
      throw new InvalidOption(msg`option '${flags}' argument '${value}' is invalid. ${reason}`);
    }
  });
}

type Form = readonly [pattern: RegExp, message: (...values: string[]) => Text];

/** Commander's errors, by their code. An error has its values only in its text, so a pattern finds them there. */
const ERRORS: Readonly<Record<string, Form>> = {
  'commander.unknownOption': [/'(.*)'/, (flag) => msg`unknown option '${flag}'`],
  'commander.unknownCommand': [/'(.*)'/, (name) => msg`unknown command '${name}'`],
  'commander.missingArgument': [/'(.*)'/, (name) => msg`missing required argument '${name}'`],
  'commander.optionMissingArgument': [/'(.*)'/, (flags) => msg`option '${flags}' argument missing`],
  'commander.missingMandatoryOptionValue': [
    /'(.*)'/,
    (flags) => msg`required option '${flags}' not specified`,
  ],
  'commander.conflictingOption': [
    /'(.*?)'.*?'(.*)'/,
    (one, other) => msg`option '${one}' cannot be used with option '${other}'`,
  ],
  'commander.excessArguments': [
    /'(.*?)'\. Expected (\d+) arguments? but got (\d+): (.*)\./,
    (name, expected, count, given) =>
      expected === '1'
        ? msg`too many arguments for '${name}'. Expected 1 argument but got ${count}: ${given}.`
        : msg`too many arguments for '${name}'. Expected ${expected} arguments but got ${count}: ${given}.`,
  ],
};

/** The line that may follow an unknown name. */
const SUGGESTIONS: readonly Form[] = [
  [/one of (.*)\?/, (names) => msg`(Did you mean one of ${names}?)`],
  [/mean (.*)\?/, (name) => msg`(Did you mean ${name}?)`],
];

/** Returns the lines of Commander's error. There are none if it has printed the help or the version instead. */
export function linesOfError({ code, message, exitCode }: CommanderError): Text[] {
  if (exitCode === 0 || code === 'commander.help') return [];
  const [first = '', ...rest] = message.replace(/^error: /, '').split('\n');
  const form = ERRORS[code];
  return [asMessage(first, form ? [form] : []), ...rest.map((line) => asMessage(line, SUGGESTIONS))];
}

/** If Commander changes its wording, the line stays English. */
function asMessage(line: string, forms: readonly Form[]): Text {
  const messages = forms.map(([pattern, message]) => message(...(pattern.exec(line)?.slice(1) ?? [])));
  return messages.find((message) => String(message) === line) ?? line;
}

/** Returns the choices and the default that follow a description in the help, as Commander words them. */
export function notesOn({ argChoices, defaultValue, defaultValueDescription }: Option | Argument): Text {
  const choices = argChoices?.map((choice) => JSON.stringify(choice)).join(', ');
  if (defaultValue === undefined) return choices === undefined ? '' : msg` (choices: ${choices})`;
  const value = defaultValueDescription ?? JSON.stringify(defaultValue);
  return choices === undefined ? msg` (default: ${value})` : msg` (choices: ${choices}, default: ${value})`;
}
