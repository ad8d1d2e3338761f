import type { ReshardServerFactory } from '@lockstep/api';
import { notLeader, ReplicatedStateMachine } from '@lockstep/rsm';
import type { NotLeader } from '@lockstep/rsm';
import { GroupMachine } from './machine.ts';
import type { Command, Results } from './machine.ts';
import type { GroupRpc } from './messages.ts';

/** Creates one server of a group. It has no background work: it only puts each request into its log. */
export const createServer: ReshardServerFactory = async (host, place, deps, options) => {
  const machine = new GroupMachine(place.firstShards);
  const rsm = await ReplicatedStateMachine.start({ clock: host.clock, raft: deps.raft }, machine, options);

  async function submit<Sent extends Command>(command: Sent): Promise<Results[Sent['kind']] | NotLeader> {
    const submitted = await rsm.submit(command);
    if (submitted.kind !== 'applied') return notLeader(rsm.leaderHint, host.id);
    return submitted.result as Results[Sent['kind']];
  }

  host.serve({
    async get({ key }) {
      const answered = await rsm.read(() => machine.get(key));
      return answered.kind === 'answered' ? answered.value : notLeader(rsm.leaderHint, host.id);
    },
    putIf: (args) => submit({ kind: 'put-if', ...args }),
    freeze: (args) => submit({ kind: 'freeze', ...args }),
    install: (args) => submit({ kind: 'install', ...args }),
    delete: (args) => submit({ kind: 'delete', ...args }),
  } satisfies GroupRpc);
};
