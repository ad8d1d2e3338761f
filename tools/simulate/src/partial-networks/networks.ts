import { createHash } from 'node:crypto';

/** A network that has lost some of the links between its servers. Clients still reach every server. */
export interface PartialNetwork {
  /** Servers are numbered from 0. Server 0 is the leader when the links fail. */
  readonly servers: number;
  /** The links that still work, separated by spaces. `0-1` works both ways, and `0>1` only from 0 to 1. */
  readonly links: string;
  /** This server has missed the latest writes when the links fail. */
  readonly stale?: number;
  /** These servers crash when the links fail. */
  readonly down?: readonly number[];
}

/** A network that is worth showing. */
export interface NamedNetwork extends PartialNetwork {
  readonly name: string;
}

/** The last three are the scenarios of Ng, Haridi and Carbone, "Omni-Paxos" (EuroSys 2023). */
export const NAMED_NETWORKS: readonly NamedNetwork[] = [
  { name: 'one server cut off', servers: 5, links: '0-1 0-2 0-3 1-2 1-3 2-3' },
  { name: 'one server can only send', servers: 3, links: '0-1 2>0 2>1' },
  { name: 'two servers with one link each', servers: 5, links: '0-1 0-2 1-2 1-3 2-4' },
  { name: 'a tail of two servers', servers: 5, links: '0-1 0-2 1-2 1-3 3-4' },
  { name: 'chained', servers: 3, links: '0-1 1-2' },
  { name: 'quorum loss', servers: 5, links: '0-1 1-2 1-3 1-4' },
  { name: 'constrained election', servers: 5, links: '1-2 1-3 1-4', stale: 1 },
];

/** Returns true if messages from one server arrive at the other. */
export function reaches({ links }: PartialNetwork, from: number, to: number): boolean {
  const forms = [`${from}-${to}`, `${to}-${from}`, `${from}>${to}`];
  return links.split(' ').some((link) => forms.includes(link));
}

/** Returns every majority whose servers all reach each other, in both directions. */
export function connectedMajorities(network: PartialNetwork): number[][] {
  let groups: number[][] = [[]];
  for (let server = 0; server < network.servers; server++) {
    const joinable = groups.filter((group) =>
      group.every((other) => reaches(network, server, other) && reaches(network, other, server)),
    );
    groups = [...groups, ...joinable.map((group) => [...group, server])];
  }
  return groups.filter((group) => group.length > network.servers / 2);
}

/** The four states of the link between two servers: working, one-way in either direction, and lost. */
function statesOf(a: number, b: number): readonly string[] {
  return [`${a}-${b}`, `${a}>${b}`, `${b}>${a}`, ''];
}

function linkOf(a: number, b: number, worksForth: boolean, worksBack: boolean): string {
  if (worksForth) return worksBack ? `${a}-${b}` : `${a}>${b}`;
  return worksBack ? `${b}>${a}` : '';
}

function networkOf(servers: number, links: readonly string[]): PartialNetwork {
  return { servers, links: links.filter((link) => link !== '').join(' ') };
}

/** Returns all 36 networks of three servers. Two networks count as one if they only swap the two followers. */
export function networksOfThree(): PartialNetwork[] {
  const networks: PartialNetwork[] = [];
  for (const [i, first] of statesOf(0, 1).entries()) {
    for (const [j, second] of statesOf(0, 2).entries()) {
      if (j < i) continue;
      // If the leader's two links are alike, it doesn't matter which follower a one-way link starts at.
      const thirds = statesOf(1, 2).filter((link) => i !== j || link !== '2>1');
      for (const third of thirds) networks.push(networkOf(3, [first, second, third]));
    }
  }
  return networks;
}

/**
 * Draws different networks of five servers that have a connected majority. Each network loses each direction of a
 * link with a probability of its own, from 10 to 60 %. The same seed gives the same networks.
 */
export function drawNetworks(count: number, seed: string): PartialNetwork[] {
  const networks = new Map<string, PartialNetwork>();
  for (let attempt = 0; networks.size < count; attempt++) {
    const bytes = createHash('sha256').update(`${seed} ${attempt}`).digest();
    let used = 0;
    const uniform = (): number => bytes.readUInt8(used++) / 256;
    const loss = 0.1 + 0.5 * uniform();
    const links: string[] = [];
    for (let a = 0; a < 5; a++) {
      for (let b = a + 1; b < 5; b++) links.push(linkOf(a, b, uniform() >= loss, uniform() >= loss));
    }
    const network = networkOf(5, links);
    if (connectedMajorities(network).length > 0) networks.set(network.links, network);
  }
  return [...networks.values()];
}
