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
export type LastEvent = (scene: EventContext) => Promise<NodeId | void>;

function loseReplies({ cluster, client }: EventContext): void {
  for (const server of cluster.servers) cluster.network.block(server, client);
}

/** The followers still store the leader's entries, but it can't commit them. */
function loseAcknowledgements({ cluster, leader, followers }: EventContext): void {
  for (const follower of followers) cluster.network.block(follower, leader);
}

/** The events that any store faces. */
const MESSAGES = {
  'no fault': (scene) => scene.begin(),
  async 'requests are lost'(scene) {
    scene.cluster.network.disconnect(scene.client);
    await scene.begin();
    await scene.cluster.sleep(scene.ms);
  },
  async 'replies are lost'(scene) {
    loseReplies(scene);
    await scene.begin();
    await scene.cluster.sleep(scene.ms);
  },
} satisfies Record<string, LastEvent>;

/** The events for a server without Raft. */
export const SINGLE_SERVER_EVENTS = {
  ...MESSAGES,
  async 'a planned restart'(scene) {
    loseReplies(scene);
    await scene.begin();
    await scene.cluster.plannedRestart(scene.leader);
  },
} satisfies Record<string, LastEvent>;

/** The events for servers on Raft. */
export const REPLICATED_EVENTS = {
  ...MESSAGES,
  async 'the leader crashes before the commit'(scene) {
    loseAcknowledgements(scene);
    await scene.begin();
    scene.cluster.crash(scene.leader);
  },
  async 'the leader crashes after the commit'(scene) {
    loseReplies(scene);
    await scene.begin();
    scene.cluster.crash(scene.leader);
  },
  async 'the power fails'(scene) {
    loseAcknowledgements(scene);
    await scene.begin();
    scene.cluster.crash(...scene.cluster.servers);
  },
  async 'the leader is deposed'(scene) {
    const { cluster, client, leader, followers } = scene;
    cluster.cut([leader, client], followers);
    await scene.begin();
    await cluster.waitForLeader(followers);
  },
  // The old leader has the longest log, so it often leads again.
  async 'no server reaches another'(scene) {
    const { cluster, leader } = scene;
    for (const [i, server] of cluster.servers.entries()) cluster.cut([server], cluster.servers.slice(i + 1));
    await scene.begin();
    await cluster.sleep(ELECTION_MS + scene.ms);
    return leader;
  },
  async 'an idle leader is replaced'(scene) {
    const { cluster, leader, followers } = scene;
    cluster.crash(leader);
    await cluster.waitForLeader(followers);
    await scene.begin();
  },
  // With snapshots, the server installs one that ends exactly where the log does.
  async 'a server catches up and leads'(scene) {
    const { cluster, followers } = scene;
    const server = cluster.draw.pick(followers);
    cluster.crash(server);
    await scene.fill();
    cluster.restart(server);
    await cluster.sleep(ELECTION_MS);
    // Slow clocks could stretch an election beyond its limit.
    await bringToLead(cluster, server, 1);
    await scene.begin();
    return server;
  },
} satisfies Record<string, LastEvent>;
