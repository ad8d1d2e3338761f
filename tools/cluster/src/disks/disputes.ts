import { msg, type Text } from '@lockstep/sentences';
import type { NodeId } from '@lockstep/api';

/*
 * Two servers that meet ask the same question of each other: does your disk have the last mark that I saw of it?
 *
 * If only one disk lacks its mark, that disk is behind. If both do, each server has met another copy of the other, so
 * they come from different clones. A rollback alone never looks like that to a server that wasn't rolled back.
 * Servers that know no disk in common come from different clusters. They count as forked too.
 *
 * A server that is behind a peer, or forked from it, pauses its log until a majority settles the dispute:
 *
 * - A majority fits this server, doesn't fit the peer, and has met another copy of the peer. The peer is then a
 *   stranger, and this server goes on without it. The stranger keeps its disk, which may have acknowledged writes.
 * - A majority fits the peer, and this server is only behind. It's then an old copy.
 *
 * A majority can't tell whether it's the one in the wrong place, but the cluster's folder lists its disks. A disk that
 * was moved in from elsewhere overrules no peer. It pauses until it has met them all, and is forked from none.
 *
 * Nothing is given up before that, so the order in which servers meet doesn't matter.
 */

/** How a server's disk relates to a peer's. It's `ahead` of any other peer that it can't work with. */
export type Relation = 'fits' | 'behind' | 'ahead' | 'forked';

/** A server's relation to one boot of a peer. The peer's next boot may have another folder. */
export interface View {
  readonly relation: Relation;
  /** Absent if the relation is only remembered from an earlier start. */
  readonly boot?: string | undefined;
}

/** What a server has learned from a peer's last answer. */
export interface PeerReport extends View {
  /** The peer's own views. Absent if its disk is empty, and so has no say. */
  readonly views?: Readonly<Record<NodeId, View | undefined>> | undefined;
}

/** The last meeting with each peer that has answered. */
export type PeerReports = ReadonlyMap<NodeId, PeerReport>;

/** Why a server has paused its log. */
export interface Dispute {
  /** The peers that have seen later writes of this server. */
  readonly behind: readonly NodeId[];
  /** The peers that come from another cluster or clone. */
  readonly forked: readonly NodeId[];
  /** The peers that not everyone has met yet. If there are none, only the user can settle the dispute. */
  readonly awaited: readonly NodeId[];
  /** True if the cluster's folder doesn't list this server's disk. */
  readonly isMovedIn?: boolean;
}

/** Judges one server's disputes by what its peers have reported. */
export class DisputeResolver {
  readonly #peers: readonly NodeId[];
  readonly #reports: PeerReports;

  constructor(peers: readonly NodeId[], reports: PeerReports) {
    this.#peers = peers;
    this.#reports = reports;
  }

  /** True if a majority shows that this peer comes from another cluster or clone. */
  isStranger(peer: NodeId): boolean {
    const relations = [
      this.#reports.get(peer)?.relation,
      ...this.#allies().map((ally) => this.#relation(ally, peer)),
    ];
    const against = relations.filter((relation) => relation !== undefined && relation !== 'fits');
    return against.includes('forked') && this.#isMajority(against.length);
  }

  /** Returns the dispute with all peers but the strangers, if there is one. */
  dispute(strangers: readonly NodeId[]): Dispute | undefined {
    const others = this.#peers.filter((peer) => !strangers.includes(peer));
    const behind = others.filter((peer) => this.#reports.get(peer)?.relation === 'behind');
    const forked = others.filter((peer) => this.#reports.get(peer)?.relation === 'forked');
    const opponents = [...behind, ...forked];
    if (opponents.length === 0) return undefined;
    const jurors = [...this.#allies(), ...opponents.filter((peer) => this.#hasVote(peer))];
    const isAwaited = (peer: NodeId): boolean =>
      this.#reports.get(peer)?.boot === undefined ||
      jurors.some((juror) => juror !== peer && this.#relation(juror, peer) === undefined);
    return { behind, forked, awaited: this.#peers.filter(isAwaited) };
  }

  /** Returns the dispute that keeps a disk from elsewhere out, if there is one. */
  disputeOfMovedIn(): Dispute | undefined {
    const dispute = this.dispute([]);
    if (dispute !== undefined && dispute.forked.length > 0) return { ...dispute, isMovedIn: true };
    const awaited = this.#peers.filter((peer) => !this.#reports.has(peer));
    if (awaited.length === 0) return undefined;
    return { behind: dispute?.behind ?? [], forked: [], awaited, isMovedIn: true };
  }

  /** Returns the peer whose majority proves that this server is an old copy, if any. */
  witnessIn({ behind, forked }: Dispute): NodeId | undefined {
    if (forked.length > 0) return undefined;
    return behind.find((witness) => {
      const backers = this.#peers.filter(
        (peer) => this.#hasVote(peer) && this.#relation(witness, peer) === 'fits',
      );
      return this.#isMajority(backers.length + 1);
    });
  }

  #allies(): NodeId[] {
    return this.#peers.filter((peer) => this.#hasVote(peer) && this.#reports.get(peer)?.relation === 'fits');
  }

  #hasVote(peer: NodeId): boolean {
    return this.#reports.get(peer)?.views !== undefined;
  }

  /** Returns how one peer relates to another, if it has met the same boot of it as this server has. */
  #relation(from: NodeId, to: NodeId): Relation | undefined {
    const view = this.#reports.get(from)?.views?.[to];
    const boot = this.#reports.get(to)?.boot;
    return boot !== undefined && view?.boot === boot ? view.relation : undefined;
  }

  #isMajority(servers: number): boolean {
    return 2 * servers > this.#peers.length + 1;
  }
}

/** Tells the user why a server has paused, and what settles it. */
export function explainDispute(id: NodeId, { behind, forked, isMovedIn }: Dispute): Text {
  if (isMovedIn === true)
    return msg`${id} has a folder from another cluster. Put its own folder back. Or give a majority their folders
          from one cluster, and move the other folders away. Then restart the servers.`;
  if (forked.length > 0)
    return msg`${id} comes from another cluster or clone than ${forked.join(', ')}, and no majority sides with it.
          Give a majority their folders from one clone, move the other folders away, and restart the servers.`;
  return msg`${id} is an old copy: it lacks writes known to ${behind.join(', ')}. To keep them, put the newest
        folders back. To give them up, move away the folder of ${behind.join(', ')}, and remove disk/behind from
        the other folders. Then restart the servers.`;
}
