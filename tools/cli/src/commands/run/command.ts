import { Option, type Command } from 'commander';
import type { Io } from '../../terminal/io.ts';
import { collect, parseBytes, parseCount, parsePeers, parsePort } from '../../terminal/options.ts';
import type { RunOptions } from './run.ts';

type Settle = (status: number) => void;

/** Adds `lockstep run`, which runs a lab's system as real processes. */
export function addRun(program: Command, io: Io, settle: Settle): void {
  program
    .command('run')
    .description(
      'Run a system as real processes with real disks, and connect to it with redis-cli or any other Redis ' +
        'client. Press Ctrl-C to stop; the data is kept for the next run.',
    )
    .argument('<lab>', 'the system to run: kv, shardkv, dynamo, or just a replicated log (raft, paxos, zab)')
    .addOption(new Option('--servers <n>', 'number of servers per group (default: 3)').argParser(parseCount))
    .addOption(new Option('--groups <n>', 'number of shardkv groups (default: 2)').argParser(parseCount))
    .option('--impl <folder>', 'your implementation (default: the reference)')
    .option('--with <layer=folder>', 'use your own code for a lower layer, e.g. raft=work/raft', collect)
    .addOption(new Option('--port <port>', 'the port for clients').default(6379).argParser(parsePort))
    .option(
      '--host <address>',
      'the address to listen on; a non-local address requires a password',
      '127.0.0.1',
    )
    .option(
      '--password-file <file>',
      'require a password from clients, and read it from the first line of this file',
    )
    .option('--data <folder>', "folder for the servers' disks (default: .lockstep/run/LAB)")
    .option('--max-size <size>', 'refuse writes when a group holds this much (default: 256MiB)', parseBytes)
    .option('--embedded', 'run all servers in this process; they start faster, but crash together')
    .option(
      '--node <name>',
      "this node's name, if the cluster spans several machines; run the command on each machine",
    )
    .addOption(
      new Option('--peers <n1=host:port,…>', 'the name and address of every node').argParser(parsePeers),
    )
    .option('--secret-file <file>', "read the nodes' shared secret from the first line of this file")
    .action(async (lab: string, options: RunOptions) => {
      const { run } = await import('./run.ts');
      settle(await run(io, lab, options));
    });
}
