import type { NodeId } from '@lockstep/api';
import type { Recovery } from '../messages.ts';
import { DisputeResolver, type PeerReport, type Relation } from './disputes.ts';
import type { ServerState, Mark, Roster } from './roster.ts';

/*
 * An old copy of a disk has the right id, so the peers also remember how far each disk has come.
 *
 * A disk has a counter for each peer, its mark. It raises the mark at each boot and after its log has written. It
 * stores the new mark before it sends it. So a peer that has seen a mark that the disk lacks proves a loss of writes.
 *
 * One counter for all peers wouldn't do: while a witness is down, an old copy could count past the mark that it knows.
 *
 * Two clones of a cluster can count to the same number with different logs. So a mark also names the boot that raised
 * it, and a disk remembers how far each of its boots has counted. disputes.ts decides what a missing mark means.
 */

const GREET_EVERY_MS = 200;

/** What a server does about old copies and clones. */
export interface CopyChecks {
  /** The peers that this disk was behind when it last ran. They may be down by now. */
  readonly behind: readonly NodeId[];
  /** Must store that list for the next start, before it returns. */
  readonly storeBehind: (peers: readonly NodeId[]) => void;
  /** Called once if a majority proves that this disk is an old copy. */
  readonly outdated: (witness: NodeId) => void;
  /** Set if the disk was moved in from elsewhere. Called once no peer disputes its place. */
  readonly adopt?: (() => void) | undefined;
}

/** The options of {@link exchangeMarks}. */
export interface MarkOptions {
  readonly peers: readonly NodeId[];
  readonly report: (recovery: Recovery) => void;
  /** Without it, all disks are trusted. */
  readonly copies?: CopyChecks;
}

/**
 * Keeps raising this disk's marks. Resolves once every peer has had the chance to object, and no dispute is open. The
 * log talks only to the peers that have checked the disk in this boot, so a peer that is down now objects in time too.
 */
export async function exchangeMarks(roster: Roster, { peers, report, copies }: MarkOptions): Promise<void> {
  if (copies !== undefined) return new Exchange(roster, { peers, report, copies }).run();
  for (const peer of peers) roster.checkedBy.add(peer);
}

/** The marks that one boot of a server exchanges with its peers. */
class Exchange {
  readonly #roster: Roster;
  readonly #options: Required<MarkOptions>;
  readonly #meetings = new Map<NodeId, PeerReport>();
  /** The last mark that each peer has seen of this disk. */
  readonly #seenBy = new Map<NodeId, Mark>();
  /** The number of the log's writes that each peer's mark covers. */
  readonly #covered = new Map<NodeId, number>();
  /** The peers that fit this disk, and have stored a mark of this boot. */
  readonly #checked = new Set<NodeId>();
  /** A verdict outlasts its majority, until the stranger shows another mark. */
  readonly #strangers = new Set<NodeId>();
  #behind: readonly NodeId[];
  #reported = JSON.stringify({ step: 'resumed' } satisfies Recovery);
  #isMovedIn: boolean;
  #isOutdated = false;

  constructor(roster: Roster, options: Required<MarkOptions>) {
    this.#roster = roster;
    this.#options = options;
    this.#behind = options.copies.behind;
    this.#isMovedIn = options.copies.adopt !== undefined;
    for (const peer of this.#behind) this.#meetings.set(peer, { relation: 'behind' });
  }

  async run(): Promise<void> {
    const { peers } = this.#options;
    this.#judge();
    await Promise.all(peers.map((peer) => this.#exchangeWith(peer)));
    // Only a failed write rejects, and the host reports that.
    for (const peer of peers) this.#keepExchanging(peer).catch(() => undefined);
    while (this.#roster.isPaused) await this.#roster.host.clock.sleep(GREET_EVERY_MS);
  }

  /** An idle server greets too, because a peer may come back with another folder. */
  async #keepExchanging(peer: NodeId): Promise<void> {
    while (!this.#isOutdated) {
      await this.#roster.host.clock.sleep(GREET_EVERY_MS);
      await this.#exchangeWith(peer);
    }
  }

  async #exchangeWith(peer: NodeId): Promise<void> {
    const roster = this.#roster;
    if (!(await this.#meet(peer)) || this.#covered.get(peer) === roster.logWrites) return;
    this.#covered.set(peer, roster.logWrites);
    await roster.raiseMark(peer);
    await this.#meet(peer);
  }

  /** Returns true if the peer has answered, and fits this disk. */
  async #meet(peer: NodeId): Promise<boolean> {
    const roster = this.#roster;
    const mayShow = this.#covered.has(peer) && this.#meetings.get(peer)?.relation === 'fits';
    const before = this.#seenBy.get(peer);
    const state = await roster.greet(peer, {}, mayShow ? before : undefined);
    if (state === undefined || this.#isOutdated) return false;
    const seen = { count: state.seenMark ?? 0, boot: state.seenBoot };
    const relation = this.#relationTo(peer, state, seen);
    if (seen.count !== before?.count || seen.boot !== before.boot) this.#strangers.delete(peer);
    this.#seenBy.set(peer, seen);
    const views = state.state === 'member' ? state.views : undefined;
    this.#meetings.set(peer, { relation, boot: state.boot, views });
    roster.views.set(peer, { relation, boot: state.boot });
    if (relation !== 'fits') this.#checked.delete(peer);
    else if (mayShow && seen.count === roster.markFor(peer)) this.#checked.add(peer);
    this.#judge();
    return relation === 'fits';
  }

  #relationTo(peer: NodeId, state: ServerState, seen: Mark): Relation {
    const roster = this.#roster;
    const isAccepted = state.disks[roster.host.id] === roster.own;
    const isBehind = isAccepted && !roster.hasMark(peer, seen);
    const isSameDisk = isAccepted && state.disks[peer] === roster.disks.get(peer);
    // A witness that has lost its disk, or is on another one, doesn't take back what it has seen.
    if (this.#behind.includes(peer) && !(isSameDisk && state.state === 'member')) return 'behind';
    const isRelated = [...roster.disks].some(([server, disk]) => state.disks[server] === disk);
    if (!isRelated && state.state === 'member') return 'forked';
    const isPeerBehind = isSameDisk ? state.lacksMark === true : roster.hasRetired(peer, state.disks[peer]);
    if (isBehind) return isPeerBehind ? 'forked' : 'behind';
    return isSameDisk && !isPeerBehind ? 'fits' : 'ahead';
  }

  #judge(): void {
    const { peers, copies } = this.#options;
    const { checkedBy } = this.#roster;
    const resolver = new DisputeResolver(peers, this.#meetings);
    const objection = this.#isMovedIn ? resolver.disputeOfMovedIn() : undefined;
    if (this.#isMovedIn && objection === undefined) copies.adopt?.();
    this.#isMovedIn = objection !== undefined;
    for (const peer of peers) if (!this.#isMovedIn && resolver.isStranger(peer)) this.#strangers.add(peer);
    const strangers = peers.filter((peer) => this.#strangers.has(peer));
    const dispute = objection ?? resolver.dispute(strangers);
    this.#roster.isPaused = dispute !== undefined;
    checkedBy.clear();
    if (dispute === undefined) for (const peer of this.#checked) checkedBy.add(peer);

    const behind = dispute?.behind ?? [];
    if (behind.join() !== this.#behind.join()) copies.storeBehind(behind);
    this.#behind = behind;

    const witness = dispute && resolver.witnessIn(dispute);
    if (witness !== undefined) {
      this.#isOutdated = true;
      copies.outdated(witness);
    } else if (dispute !== undefined) this.#report({ step: 'paused', ...dispute });
    else this.#report(strangers.length > 0 ? { step: 'forked', servers: strangers } : { step: 'resumed' });
  }

  #report(recovery: Recovery): void {
    const text = JSON.stringify(recovery);
    if (text !== this.#reported) this.#options.report(recovery);
    this.#reported = text;
  }
}
