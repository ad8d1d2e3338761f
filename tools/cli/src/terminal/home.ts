import type { Command } from 'commander';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';

/** Matches the placeholder of an option or argument that names a path. */
export const PATH = /file|folder|path|history|input|app|\.\w+/;

/**
 * Replaces a leading `~` with the home folder in a command's paths. cmd.exe never does that, and other shells don't in
 * `--impl=~/lab`. A folder that is really called `~` wins.
 */
export function expandHome(command: Command): void {
  if (existsSync('~')) return;
  for (const option of command.options) {
    const [placeholder = ''] = /<.*/.exec(option.flags) ?? [];
    const name = option.attributeName();
    if (PATH.test(placeholder) && command.getOptionValueSource(name) === 'cli')
      command.setOptionValueWithSource(name, expanded(command.getOptionValue(name), placeholder), 'cli');
  }
  for (const [i, argument] of command.registeredArguments.entries())
    if (PATH.test(argument.name())) command.processedArgs[i] = expanded(command.processedArgs[i], '');
}

function expanded(value: unknown, placeholder: string): unknown {
  if (Array.isArray(value)) return value.map((one) => expanded(one, placeholder));
  const tilde = placeholder.includes('=') ? /(?<=^[^=]*=)~(?=$|[\\/])/ : /^~(?=$|[\\/])/;
  return typeof value === 'string' ? value.replace(tilde, () => homedir()) : value;
}
