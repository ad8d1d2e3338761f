/* The events that can come last before a quiet period. Each one meets a client's operation at another point. */
import type { NodeId } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../shared/choices.ts';
import { bringToLead } from '../shared/leaders.ts';

/** What an event works with. */
export interface EventContext {
  readonly cluster: Cluster;
  readonly client: NodeId;
  /** The leader, or the only server. */
  readonly leader: NodeId;
  readonly followers: readonly NodeId[];
  /** How long a fault lasts, if it has a length. */
  readonly ms: number;
  /** Starts the client's operation, and gives its request time to arrive. */
  begin(): Promise<void>;
  /** Writes enough to fill the log. */
  fill(): Promise<void>;
}

/** Causes faults, and leaves them to the quiet period. It may return a server that must not stay away. */
export type LastEvent = (context: EventContext) => Promise<NodeId | void>;

function loseReplies({ cluster, client }: EventContext): void {
  for (const server of cluster.servers) cluster.network.block(server, client);
}

/** The followers still store the leader's entries, but it can't commit them. */
function loseAcknowledgements({ cluster, leader, followers }: EventContext): void {
  for (const follower of followers) cluster.network.block(follower, leader);
}

/** The events that any store faces. */
const MESSAGES = {
  'no fault': (context) => context.begin(),
  async 'requests are lost'(context) {
    context.cluster.network.disconnect(context.client);
    await context.begin();
    await context.cluster.sleep(context.ms);
  },
  async 'replies are lost'(context) {
    loseReplies(context);
    await context.begin();
    await context.cluster.sleep(context.ms);
  },
} satisfies Record<string, LastEvent>;

/** The events for a server without Raft. */
export const SINGLE_SERVER_EVENTS = {
  ...MESSAGES,
  async 'a planned restart'(context) {
    loseReplies(context);
    await context.begin();
    await context.cluster.plannedRestart(context.leader);
  },
} satisfies Record<string, LastEvent>;

/** The events for servers on Raft. */
export const REPLICATED_EVENTS = {
  ...MESSAGES,
  async 'the leader crashes before the commit'(context) {
    loseAcknowledgements(context);
    await context.begin();
    context.cluster.crash(context.leader);
  },
  async 'the leader crashes after the commit'(context) {
    loseReplies(context);
    await context.begin();
    context.cluster.crash(context.leader);
  },
  async 'the power fails'(context) {
    loseAcknowledgements(context);
    await context.begin();
    context.cluster.crash(...context.cluster.servers);
  },
  async 'the leader is deposed'(context) {
    const { cluster, client, leader, followers } = context;
    cluster.cut([leader, client], followers);
    await context.begin();
    await cluster.waitForLeader(followers);
  },
  // The old leader has the longest log, so it often leads again.
  async 'no server reaches another'(context) {
    const { cluster, leader } = context;
    for (const [i, server] of cluster.servers.entries()) cluster.cut([server], cluster.servers.slice(i + 1));
    await context.begin();
    await cluster.sleep(ELECTION_MS + context.ms);
    return leader;
  },
  async 'an idle leader is replaced'(context) {
    const { cluster, leader, followers } = context;
    cluster.crash(leader);
    await cluster.waitForLeader(followers);
    await context.begin();
  },
  // With snapshots, the server installs one that ends exactly where the log does.
  async 'a server catches up and leads'(context) {
    const { cluster, followers } = context;
    const server = cluster.draw.pick(followers);
    cluster.crash(server);
    await context.fill();
    cluster.restart(server);
    await cluster.sleep(ELECTION_MS);
    // Slow clocks could stretch an election beyond its limit.
    await bringToLead(cluster, server, 1);
    await context.begin();
    return server;
  },
} satisfies Record<string, LastEvent>;
