/* Follows each server through the record of a run, and passes its steps to Figure 2's rules. */
import { leadOf, rolesOf } from '@lockstep/test-harness/explain';
import type { Fact, FailedRun, Finding, Observed } from '@lockstep/test-harness/explain';
import type { Received, Replied, Returned, Sent } from '@lockstep/test-harness/explain';
import type { Unprovoked } from '../../src/leads.ts';
import type { RaftSeen } from '../../src/seen.ts';
import { canCause } from '../causes.ts';
import { campaigns, denies, grants, leads } from './elections.ts';
import { accepts, mayAccept, rejects } from './followers.ts';
import { appends, commits, counts, replicates } from './leaders.ts';
import { readReply, readRequest, type Request } from './messages.ts';
import { Model, type Breach, type Server } from './model.ts';
import { checkHaste, checkRejection, checkReply, checkSilence, checkTerm, noteRequest } from './progress.ts';
import { describeStep } from './steps.ts';
import { say } from './words.ts';

/** A write that takes longer excuses a server's delays. */
const SLOW_WRITE_MS = 50;

/**
 * Reports the steps that Figure 2 of the Raft paper doesn't allow, oldest first, unless the cluster has recovered from
 * them. The check ends at the first message that it doesn't recognize.
 */
export function figure2(run: FailedRun<RaftSeen>): Finding[] {
  // A single server sends no messages.
  if (run.servers.length === 1) return [];
  const check = new Check(run);
  const { model } = check;
  const stop = run.facts.find((fact) => !check.follow(fact) || model.isStopped);
  // If even the first election fails although voters reply, those replies matter more than the missing retry.
  const isRefused = model.leaderships.size === 0 && run.facts.some(({ kind }) => kind === 'returned');
  for (const server of stop === undefined ? model.servers.values() : [])
    if (!isRefused || server.candidacies.size === 0) checkSilence(model, server, run.endMs);
  // After an unknown message, we can't tell whether the cluster has recovered.
  const isLost = stop !== undefined && !model.isStopped && stop.kind !== 'gap';
  return model
    .breachesAt(stop?.atMs ?? run.endMs)
    .filter((breach) => (!isLost || breach.isOver === undefined) && isInTime(run, breach))
    .map(({ title, at, blame, summary, rule, steps = [], remark }) => {
      const evidence = [...new Set([...steps, at])].map((step) => step && describeStep(model, step));
      return { summary, rule, wrong: { title, at, blame }, evidence: [...evidence, remark] };
    });
}

/** A test notices a needless election late. Its cause lies in the term that it ended, or is still at work. */
function isInTime(run: FailedRun<RaftSeen>, { title, at, isOver }: Breach): boolean {
  const election = leadOf<Unprovoked>(run, 'unprovoked');
  if (election === undefined || title === 'election too soon') return true;
  const roles = rolesOf(run).get(election.node) ?? [];
  const sinceMs = roles.findLast(({ atMs }) => atMs < election.atMs)?.atMs ?? 0;
  return at.atMs <= election.atMs && (at.atMs >= sinceMs || isOver !== undefined || !canCause(title, 'log'));
}

class Check {
  readonly model: Model;
  readonly #requests = new Map<Sent, Request>();
  readonly #isDurable: boolean;

  constructor({ servers, settings }: FailedRun<RaftSeen>) {
    this.model = new Model(servers);
    this.#isDurable = settings['isDurable'] !== false;
  }

  /** Returns false if we can't follow the run beyond this fact. */
  follow(fact: Fact<RaftSeen>): boolean {
    this.model.nowMs = fact.atMs;
    const server = this.model.servers.get(fact.node);
    if (server === undefined) return fact.kind !== 'gap';
    if (fact.kind === 'sent') return this.#sent(server, fact);
    if (fact.kind === 'replied') return this.#replied(server, fact);
    if (fact.kind === 'received') this.#received(server, fact);
    else if (fact.kind === 'returned') this.#returned(server, fact);
    else if (fact.kind === 'seen') this.#seen(server, fact);
    else followMachine(server, fact);
    return this.#isDurable || fact.kind !== 'boot' || server.crash === undefined;
  }

  #sent(server: Server, at: Sent): boolean {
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
    if (request.kind === 'pre-vote') return true;
    model.knowsLogs &&= request.last !== undefined;
    if (request.kind === 'vote') {
      checkHaste(model, server, request, at);
      campaigns(model, server, request, at);
      return true;
    }
    const led = leads(model, server, request.term, at);
    if (led) noteRequest(led, request, at);
    if (led && model.knowsLogs) replicates(model, server, led, request, at);
    return true;
  }

  #received(server: Server, at: Received): void {
    const request = this.#requests.get(at.call);
    if (request === undefined || request.kind === 'pre-vote') return;
    const { term, atLeast, atMost } = server;
    server.handling.set(at, { request, term, atLeast, atMost });
    if (request.kind === 'vote' || request.term < term) return;
    server.offeredTerm = Math.max(server.offeredTerm, request.term);
    server.restartTimer(at);
    mayAccept(this.model, server, request);
  }

  #replied(server: Server, at: Replied): boolean {
    const { model } = this;
    const handling = server.handling.get(at.received);
    server.handling.delete(at.received);
    if (handling === undefined || at.error !== undefined) return true;
    const { kind, term, prev, last } = handling.request;
    const reply = readReply(handling.request, at.value);
    if (reply === undefined) return false;
    if (!reply.isYes && (kind === 'vote' || term < handling.term)) server.timer?.rejected.push(at);
    if (term < handling.term) {
      if (prev && last && last.index > prev.index) server.staleOffers.push({ at, end: last });
      if (!reply.isYes) checkRejection(model, handling, reply, at);
      // A reply to InstallSnapshot doesn't show whether the server took the snapshot.
      if (!reply.isYes || kind === 'snapshot') return true;
      const { method, node: from } = at.call;
      const summary = say('wrong/stale term', { node: server.id, from, method, term, own: handling.term });
      model.report({ title: 'stale request accepted', at, summary, rule: say('rule/stale term', {}) });
    } else if (kind === 'vote') {
      if (reply.isYes) grants(model, server, handling, at);
      else denies(model, server, handling, reply, at);
    } else if (reply.term <= term || reply.isYes) {
      if (model.knowsLogs) (reply.isYes ? accepts : rejects)(model, server, handling, at);
      if (reply.isYes) server.accepted = at.received;
    }
    if (kind !== 'vote') checkTerm(model, server, term, at);
    return true;
  }

  #returned(server: Server, at: Returned): void {
    const { model } = this;
    const request = this.#requests.get(at.call);
    const reply = request && readReply(request, at.reply.value);
    if (!request || !reply || !at.isInTime || request.kind === 'pre-vote') return;
    const { to: from } = at.call;
    const isVote = request.kind === 'vote';
    server.latestYes = reply.isYes ? { at, isVote } : undefined;
    if (reply.isYes && request.term < server.term) server.staleYes = { at, isVote, term: server.term };
    if (isVote) {
      if (reply.isYes) server.candidacies.get(request.term)?.voters.add(from);
      return;
    }
    if (request.term === server.term && server.isLeader) checkTerm(model, server, reply.term, at);
    const led = model.leaderships.get(request.term);
    if (led === undefined || !model.knowsLogs || (reply.term > request.term && !reply.isYes)) return;
    counts(model, led, request, reply, at);
    checkReply(model, led, request, reply, at);
  }

  #seen(server: Server, at: Observed<RaftSeen>): void {
    const { model } = this;
    const { seen } = at;
    if (seen.kind === 'status') {
      if (server.isLeader && !seen.isLeader) server.restartTimer(at);
      [server.term, server.isLeader] = [seen.term, seen.isLeader];
      server.highestTerm = Math.max(server.highestTerm, seen.term);
    }
    if (seen.kind === 'compacted') server.settled = Math.max(server.settled, seen.index);
    if (
      seen.kind === 'became-leader' ||
      seen.kind === 'proposed' ||
      (seen.kind === 'status' && seen.isLeader)
    ) {
      const led = leads(model, server, seen.term, at);
      if (led && seen.kind === 'proposed') appends(model, server, led, seen.index);
    }
    // A judge often ends the run at a leader's apply, before any message shows its commit index.
    const { led } = server;
    if (
      seen.kind === 'applied' &&
      model.knowsLogs &&
      server.isLeader &&
      led &&
      server.offeredTerm <= led.term
    )
      commits(model, server, led, seen.index, at);
  }
}

/** Follows a server's crashes, pauses, clock and disk. */
function followMachine(server: Server, fact: Fact<RaftSeen>): void {
  if (fact.kind === 'boot') server.restartTimer(fact);
  if (fact.kind === 'boot' || fact.kind === 'resume') server.steadySinceMs = fact.atMs;
  if (fact.kind === 'crash' || fact.kind === 'pause') server.steadySinceMs = Infinity;
  if (fact.kind === 'clock') server.hasWrongClock = true;
  if (fact.kind === 'wrote' && (fact.durableMs ?? Infinity) > fact.atMs + SLOW_WRITE_MS)
    server.steadySinceMs = Math.max(server.steadySinceMs, fact.durableMs ?? Infinity);
  if (fact.kind !== 'crash') return;
  server.handling.clear();
  server.candidacies.clear();
  [server.crash, server.atLeast, server.term, server.isLeader] = [fact, server.durable, 0, false];
  server.exactly = server.latestYes = undefined;
}
