/* Follows each server through the record of a run, and passes its steps to Figure 2's rules. */
import type {
  ObservationFact,
  ReceivedFact,
  RepliedFact,
  ReturnedFact,
  SentFact,
} from '@lockstep/test-harness/explain';
import type { LogRun } from '../../src/leads.ts';
import type { RaftObservation } from '../../src/seen.ts';
import { checkDeniedVote, checkElected, checkGrantedVote, checkVoteRequest } from './elections.ts';
import { checkAccepted, checkRejected, checkStaleRequest, widenBounds } from './followers.ts';
import { checkCommit, checkLeaderRequest, countReply, noteAppend } from './leaders.ts';
import { readReply, readRequest, type Request } from './messages.ts';
import { Model, type Server, type Step } from './model.ts';
import { checkElectionTimeout, checkTermAdopted } from './progress.ts';
import { checkReplication, noteRequest } from './replication.ts';

/** A write that takes longer excuses a server's delays. */
const SLOW_WRITE_MS = 50;

/** One pass over a run. The rules report their breaches to `model`. */
export class Check {
  readonly model: Model;
  readonly #requests = new Map<SentFact, Request>();
  readonly #isDurable: boolean;

  constructor({ servers, settings }: LogRun) {
    this.model = new Model(servers);
    this.#isDurable = settings['isDurable'] !== false;
  }

  /** Returns the fact at which the check had to stop, or `undefined` if it reached the end. */
  followAll(facts: readonly Step[]): Step | undefined {
    for (const fact of facts) {
      const canContinue = this.#follow(fact);
      if (!canContinue || this.model.isStopped) return fact;
    }
    return undefined;
  }

  /** Returns false if we can't follow the run beyond this fact. */
  #follow(fact: Step): boolean {
    this.model.nowMs = fact.atMs;
    const server = this.model.servers.get(fact.node);
    if (server === undefined) return fact.kind !== 'gap';
    if (fact.kind === 'sent') return this.#sent(server, fact);
    if (fact.kind === 'replied') return this.#replied(server, fact);
    if (fact.kind === 'received') this.#received(server, fact);
    else if (fact.kind === 'returned') this.#returned(server, fact);
    else if (fact.kind === 'seen') this.#seen(server, fact);
    else followMachine(server, fact);
    // Until the lab demands persistence, a restarted server may forget what the rules rely on.
    const isRestart = fact.kind === 'boot' && server.crash !== undefined;
    return this.#isDurable || !isRestart;
  }

  /** A server sends a request. Returns false if we don't recognize it. */
  #sent(server: Server, at: SentFact): boolean {
    const { model } = this;
    if (this.#requests.size === 0) {
      // Every log is still empty, so the first request shows how the solution numbers its entries.
      model.origin = readRequest(at.method, at.value, 0)?.last?.index ?? 0;
      model.knowsLogs = model.origin === 0 || model.origin === -1;
    }
    const request = readRequest(at.method, at.value, model.origin);
    if (request === undefined) return false;
    this.#requests.set(at, request);
    server.restartTimer(at);
    // A pre-vote changes no state, and Figure 2 has no rules for it.
    if (request.kind === 'pre-vote') return true;
    if (request.last === undefined) model.knowsLogs = false;

    if (request.kind === 'vote') {
      checkElectionTimeout(model, server, request, at);
      checkVoteRequest(model, server, request, at);
      return true;
    }
    const leadership = checkElected(model, server, request.term, at);
    if (leadership === undefined) return true;
    noteRequest(leadership, request, at);
    if (model.knowsLogs) checkLeaderRequest(model, server, leadership, request, at);
    return true;
  }

  /** A request arrives. We can judge the receiver only when it replies, so we remember its state until then. */
  #received(server: Server, at: ReceivedFact): void {
    const request = this.#requests.get(at.call);
    if (request === undefined || request.kind === 'pre-vote') return;
    const { term, atLeast, atMost } = server;
    server.handling.set(at, { request, term, atLeast, atMost });
    const isFromCurrentLeader = request.kind !== 'vote' && request.term >= term;
    if (!isFromCurrentLeader) return;
    server.offeredTerm = Math.max(server.offeredTerm, request.term);
    server.restartTimer(at);
    widenBounds(this.model, server, request);
  }

  /** A server replies to a request. Returns false if we don't recognize the reply. */
  #replied(server: Server, at: RepliedFact): boolean {
    const { model } = this;
    const inProgress = server.handling.get(at.received);
    server.handling.delete(at.received);
    if (inProgress === undefined || at.error !== undefined) return true;
    const { request } = inProgress;
    const reply = readReply(request, at.value);
    if (reply === undefined) return false;

    const isStale = request.term < inProgress.term;
    // Such a request must not restart the election timer, but in faulty code it often does.
    if (!reply.isYes && (request.kind === 'vote' || isStale)) server.timer?.rejected.push(at);

    if (isStale) {
      checkStaleRequest(model, server, inProgress, reply, at);
      if (reply.isYes && request.kind === 'append') checkTermAdopted(model, server, request.term, at);
    } else if (request.kind === 'vote') {
      if (reply.isYes) checkGrantedVote(model, server, inProgress, at);
      else checkDeniedVote(model, server, inProgress, reply, at);
    } else {
      if (reply.isYes) {
        if (model.knowsLogs) checkAccepted(model, server, inProgress, at);
        server.accepted = at.received;
      } else if (model.knowsLogs && reply.term <= request.term) {
        // With a later term, the rejection would say nothing about the log.
        checkRejected(model, server, inProgress, at);
      }
      checkTermAdopted(model, server, request.term, at);
    }
    return true;
  }

  /** A reply reaches the server that sent the request. */
  #returned(server: Server, at: ReturnedFact): void {
    const { model } = this;
    const request = this.#requests.get(at.call);
    // The solution never sees a reply that comes after its call has timed out.
    if (request === undefined || request.kind === 'pre-vote' || !at.isInTime) return;
    const reply = readReply(request, at.reply.value);
    if (reply === undefined) return;

    const isVote = request.kind === 'vote';
    server.latestYes = reply.isYes ? { at, isVote } : undefined;
    if (reply.isYes && request.term < server.term) server.staleYes = { at, isVote, term: server.term };
    if (isVote) {
      if (reply.isYes) server.candidacies.get(request.term)?.voters.add(at.call.to);
      return;
    }

    if (server.isLeader && request.term === server.term) checkTermAdopted(model, server, reply.term, at);
    const leadership = model.leaderships.get(request.term);
    const isDeposed = !reply.isYes && reply.term > request.term;
    if (leadership === undefined || !model.knowsLogs || isDeposed) return;
    countReply(model, leadership, request, reply, at);
    checkReplication(model, leadership, request, reply, at);
  }

  /** A server reports something to its service. */
  #seen(server: Server, at: ObservationFact<RaftObservation>): void {
    const { model } = this;
    const { seen } = at;
    if (seen.kind === 'status') {
      // A leader runs no election timer, so the timer starts when it steps down.
      if (server.isLeader && !seen.isLeader) server.restartTimer(at);
      server.term = seen.term;
      server.isLeader = seen.isLeader;
      server.highestTerm = Math.max(server.highestTerm, seen.term);
      if (seen.isLeader) checkElected(model, server, seen.term, at);
    } else if (seen.kind === 'became-leader') {
      checkElected(model, server, seen.term, at);
    } else if (seen.kind === 'proposed') {
      const leadership = checkElected(model, server, seen.term, at);
      if (leadership !== undefined) noteAppend(model, server, leadership, seen.index);
    } else if (seen.kind === 'compacted') {
      server.settled = Math.max(server.settled, seen.index);
    } else if (seen.kind === 'applied') {
      this.#applied(server, seen.index, at);
    }
  }

  /** A judge often ends the run at a leader's apply, before any message shows its commit index. */
  #applied(server: Server, index: number, at: Step): void {
    const { leadership } = server;
    if (!this.model.knowsLogs || !server.isLeader || leadership === undefined) return;
    // A later leader may have told it that the entry is committed.
    if (server.offeredTerm > leadership.term) return;
    checkCommit(this.model, server, leadership, index, at);
  }
}

/** Follows a server's crashes, pauses, clock and disk. */
function followMachine(server: Server, fact: Step): void {
  if (fact.kind === 'boot') {
    server.restartTimer(fact);
    server.steadySinceMs = fact.atMs;
  } else if (fact.kind === 'crash') {
    server.loseVolatileState(fact);
  } else if (fact.kind === 'pause') {
    server.steadySinceMs = Infinity;
  } else if (fact.kind === 'resume') {
    server.steadySinceMs = fact.atMs;
  } else if (fact.kind === 'clock') {
    server.hasWrongClock = true;
  } else if (fact.kind === 'wrote') {
    const { atMs, durableMs = Infinity } = fact;
    const isSlow = durableMs > atMs + SLOW_WRITE_MS;
    if (isSlow) server.steadySinceMs = Math.max(server.steadySinceMs, durableMs);
  }
}
