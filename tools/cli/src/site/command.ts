import { Option, type Command } from 'commander';
import type { Io } from '../shared/io.ts';
import { parsePort } from '../shared/options.ts';
import type { SiteOptions } from './site.ts';

/** Browsers keep saved work by address, so the port stays the same from one start to the next. */
const PORT = 5840;

/** Adds `lockstep site`. */
export function addSite(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('site')
    .description('Open the course in a browser: handouts, editor, tests and timelines in one tab.')
    .option('--out <folder>', "write static files for any web server, and don't serve them")
    .option('--labs <ids>', 'only these labs, separated by commas (default: all)')
    .addOption(
      new Option('--port <number>', 'the port on this machine')
        .argParser(parsePort)
        .default(PORT)
        .conflicts('out'),
    )
    .action(async (options: SiteOptions) => {
      const { site } = await import('./site.ts');
      settle(await site(io, options));
    });
}
