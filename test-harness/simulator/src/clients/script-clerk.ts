import type { KvClerk, NodeId } from '@lockstep/api';
import { Interrupted } from '../suite/verdict.ts';
import { say } from '../suite/words.ts';
import type { ClientMachine } from './client-machine.ts';
import type { ClientTasks } from './client-tasks.ts';

/** Options of a clerk that a script calls directly. */
export interface ClerkOptions {
  /** The test fails if an operation takes longer than this. Default: the lab's limit for one operation. */
  readonly withinMs?: number;
}

/** Lets a script call a clerk that runs on a client machine. Each boot of the machine gets a new clerk. */
export class ScriptClerk<Clerk extends KvClerk> implements KvClerk {
  /** Runs one operation on the client machine. Rejects with `Interrupted` if the machine crashes first. */
  readonly ask: <Result>(what: string, operation: (clerk: Clerk) => Promise<Result>) => Promise<Result>;

  constructor(
    tasks: Pick<ClientTasks<unknown, ClientMachine & { makeClerk(): Clerk }>, 'begin' | 'ended'>,
    client: NodeId,
    withinMs: number,
  ) {
    const clerks = new Map<ClientMachine, Clerk>();
    this.ask = async <Result>(what: string, operation: (clerk: Clerk) => Promise<Result>) => {
      let answer: { readonly result: Result } | undefined;
      const task = await tasks.begin(client, what, async (machine) => {
        const clerk = clerks.getOrInsertComputed(machine, () => machine.makeClerk());
        answer = { result: await operation(clerk) };
      });
      await tasks.ended([task], withinMs, say('awaited operation', { operation: what }));
      if (answer === undefined) throw new Interrupted(`${client} crashed during ${what}`);
      return answer.result;
    };
  }

  readonly get: KvClerk['get'] = (key) => this.ask(`get(${key})`, (clerk) => clerk.get(key));

  readonly put: KvClerk['put'] = (key, value) => this.ask(`put(${key})`, (clerk) => clerk.put(key, value));

  readonly append: KvClerk['append'] = (key, value) =>
    this.ask(`append(${key})`, (clerk) => clerk.append(key, value));

  readonly putIf: KvClerk['putIf'] = (key, value, version) =>
    this.ask(`putIf(${key})`, (clerk) => clerk.putIf(key, value, version));
}
