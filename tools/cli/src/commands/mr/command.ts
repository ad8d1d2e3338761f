import { Option, type Command } from 'commander';
import type { Io } from '../../terminal/io.ts';
import { collect, parseBytes, parseCount } from '../../terminal/options.ts';
import type { MrInputOptions } from './input.ts';
import type { MrRunOptions } from './run.ts';

type Settle = (status: number) => void;

/** Adds `lockstep mr`, which runs MapReduce jobs as local processes. */
export function addMr(program: Command, io: Io, settle: Settle): void {
  const mr = program.command('mr').description('Run MapReduce jobs as real processes on this machine.');
  mr.hook('preAction', async () => {
    const { requireMapReduce } = await import('./require-mapreduce.ts');
    requireMapReduce();
  });
  addRun(mr, io, settle);
  addInput(mr, io, settle);
  mr.command('apps')
    .description('List the applications that come with Lockstep.')
    .action(async () => {
      const { mrApps } = await import('./apps.ts');
      settle(mrApps(io));
    });
}

function addRun(mr: Command, io: Io, settle: Settle): void {
  mr.command('run')
    .description(
      'Run a job with a coordinator and worker processes. Repeat the command to resume an interrupted job.',
    )
    .argument('<app>', 'a name from `mr apps`, or a TypeScript file that exports `app`')
    .argument('<input...>', 'text files (plain or gzip), or folders of them')
    .requiredOption('--out <folder>', 'folder for the output files (part-00000 and so on)')
    .addOption(
      new Option('--workers <n>', 'worker processes (default: one per core, as memory allows)').argParser(
        parseCount,
      ),
    )
    .addOption(
      new Option('--reduce <r>', 'number of reduce tasks and output files').default(4).argParser(parseCount),
    )
    .option('--split <bytes>', 'input size per map task, e.g. 16MB (default: 32 MiB)', parseBytes)
    .option('--encoding <name>', "the inputs' encoding, if it isn't UTF-8, e.g. windows-1252")
    .option('--replace-invalid', 'read invalid bytes as U+FFFD, instead of refusing the input')
    .addOption(
      new Option('--impl <folder>', 'your coordinator and workers (default: the reference)').conflicts(
        'sequential',
      ),
    )
    .option('--set <name=value>', 'set an application option (repeatable)', collect)
    .addOption(
      new Option(
        '--sequential',
        'run the tasks one by one in a single process, to get the expected output',
      ).conflicts('workers'),
    )
    .option('--json', 'print the outcome as JSON (lockstep-mr-run/1)')
    .action(async (app: string, inputs: string[], options: MrRunOptions) => {
      const { mrRun } = await import('./run.ts');
      settle(await mrRun(io, app, inputs, options));
    });
}

function addInput(mr: Command, io: Io, settle: Settle): void {
  mr.command('input')
    .description('Generate input text for jobs. The same seed always gives the same text.')
    .argument('<folder>', 'folder for the files (text-00.txt and so on)')
    .option('--seed <seed>', 'any text', '1')
    .addOption(new Option('--files <n>', 'number of files').default(8).argParser(parseCount))
    .addOption(new Option('--bytes <n>', 'total size').default(30_000_000, '30MB').argParser(parseBytes))
    .addOption(new Option('--words <n>', 'distinct words').default(20_000).argParser(parseCount))
    .option('--force', "also replace files that this command didn't generate")
    .action(async (folder: string, options: MrInputOptions) => {
      const { mrInput } = await import('./input.ts');
      settle(await mrInput(io, folder, options));
    });
}
