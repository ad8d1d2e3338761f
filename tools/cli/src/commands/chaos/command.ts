import { Option, type Command } from 'commander';
import type { Io } from '../../terminal/io.ts';
import { collect, parseCount } from '../../terminal/options.ts';
import type { ChaosCommandOptions } from './chaos.ts';

type Settle = (status: number) => void;

/** Adds `lockstep chaos`, which injects faults into a running store. */
export function addChaos(program: Command, io: Io, settle: Settle): void {
  program
    .command('chaos')
    .description(
      'Run a key/value store under load while killing, pausing and partitioning its servers. Then check ' +
        'that the history is linearizable.',
    )
    .argument('<lab>', 'the system to run: kv, shardkv or dynamo')
    .addOption(new Option('--seconds <n>', 'how long').default(60).argParser(parseCount))
    .addOption(new Option('--servers <n>', 'how many servers').default(3).argParser(parseCount))
    .addOption(new Option('--groups <n>', 'number of shardkv groups (default: 2)').argParser(parseCount))
    .option('--impl <folder>', 'your implementation (default: the reference)')
    .option('--with <layer=folder>', 'use your own code for a lower layer, e.g. raft=work/raft', collect)
    .option('--patch <bug.json>', 'apply this bug to the reference')
    .addOption(
      new Option('--reads <how>', 'how servers handle reads')
        .choices(['log', 'index', 'lease'])
        .default('log'),
    )
    .option(
      '--faults <kinds>',
      'the faults to inject: kill, pause, partition, disk, lying-disk, groups (default: the first four); ' +
        'or copies, which rolls back and clones folders (the only choice for dynamo)',
    )
    .option(
      '--seed <n>',
      'the seed that picks the order of the faults; their timing still varies (default: random)',
    )
    .option('--redis <host:port>', 'test your own Redis-compatible server, without injecting faults')
    .option('--password-file <file>', "read that server's password from the first line of this file")
    .option(
      '--out <folder>',
      'the folder for the history, the list of faults and the diagram (default: .lockstep/chaos)',
    )
    .action(async (lab: string, options: ChaosCommandOptions) => {
      const { chaos } = await import('./chaos.ts');
      settle(await chaos(io, lab, options));
    });
}
