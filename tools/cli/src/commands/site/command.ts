import { Option, type Command } from 'commander';
import type { Io } from '../../terminal/io.ts';
import { forceOption, parsePort } from '../../terminal/options.ts';
import type { SiteOptions } from './site.ts';

/** The port is fixed, because browsers store saved work separately for each address. */
const PORT = 5840;

/** Adds `lockstep site`. */
export function addSite(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('site')
    .description('Open the course in a browser: handouts, editor, tests and timelines in one tab.')
    .option('--out <folder>', 'write the site as static files to this folder, instead of serving it')
    .addOption(forceOption())
    .option('--labs <ids>', 'include only these labs, separated by commas (default: all)')
    .option(
      '--with-solutions',
      'with --out, include our solutions, and the demos and short course that need them',
    )
    .addOption(
      new Option('--port <number>', 'the local port to serve the site on')
        .argParser(parsePort)
        .default(PORT)
        .conflicts('out'),
    )
    .action(async (options: SiteOptions) => {
      const { site } = await import('./site.ts');
      settle(await site(io, options));
    });
}
