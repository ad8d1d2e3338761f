import { RAFT_CONTRACT } from '@lockstep/api';
import type { Client, Host, NodeId, Raft, RaftOptions, RaftStatus } from '@lockstep/api';

/*
 * Leader election without votes: a server becomes the leader if a majority replies to its ping. It picks a term that
 * no other server can pick, so a term never has two leaders.
 */
export const contract = RAFT_CONTRACT;

const HEARTBEAT_MS = 120;
const SILENCE_MS = 400;

interface Peer {
  isThere(): number;
  follow(args: { term: number; leader: NodeId }): void;
}

class Server implements Raft {
  readonly host: Host;
  readonly peers: readonly Client<Peer>[];
  readonly servers: readonly NodeId[];
  readonly options: RaftOptions;
  now: RaftStatus = { term: 0, isLeader: false };
  heardAt = 0;

  constructor(host: Host, peers: readonly NodeId[], options: RaftOptions) {
    this.host = host;
    this.peers = peers.map((id) => host.peer<Peer>(id));
    this.servers = [host.id, ...peers].toSorted();
    this.options = options;
    host.serve({
      isThere: () => this.now.term,
      follow: ({ term, leader }: { term: number; leader: NodeId }) => {
        if (term < this.now.term) return;
        this.now = { term, isLeader: false, leaderHint: leader };
        this.heardAt = host.clock.now();
      },
    });
    void this.run();
  }

  /** Returns the terms of the servers that reply. */
  async poll(): Promise<number[]> {
    const answers = await Promise.allSettled(this.peers.map(async (peer) => peer.isThere()));
    return answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []));
  }

  async run(): Promise<void> {
    const { clock, random, id } = this.host;
    for (;;) {
      await clock.sleep(this.now.isLeader ? HEARTBEAT_MS : random.integer(150, 500));
      if (!this.now.isLeader && clock.now() - this.heardAt < SILENCE_MS) continue;
      const terms = await this.poll();
      if (2 * (terms.length + 1) <= this.servers.length) {
        this.now = { term: this.now.term, isLeader: false };
      } else if (!this.now.isLeader) {
        let term = Math.max(this.now.term, ...terms) + 1;
        while (term % this.servers.length !== this.servers.indexOf(id)) term++;
        this.now = { term, isLeader: false };
        const answers = await this.poll();
        if (this.now.term !== term || 2 * (answers.length + 1) <= this.servers.length) continue;
        this.now = { term, isLeader: true, leaderHint: id };
        this.options.onLeader?.(term);
      }
      if (!this.now.isLeader) continue;
      for (const peer of this.peers) {
        peer.follow({ term: this.now.term, leader: id }).catch(() => undefined);
      }
    }
  }

  start(): undefined {
    return undefined;
  }

  status(): RaftStatus {
    return this.now;
  }

  snapshot(): void {}
}

export default function createRaft(
  host: Host,
  peers: readonly NodeId[],
  _apply: unknown,
  options: RaftOptions,
): Raft {
  return new Server(host, peers, options);
}
