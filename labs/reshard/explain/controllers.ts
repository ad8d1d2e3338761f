/*
 * Tells what the controllers did about a change: who proposed what, what reached the store, who was cut off, and what
 * its successor did. The test's own calls are the same in every design, so the story hangs on them.
 */
import type { Sentence } from '@lockstep/sentences';
import {
  describeCall,
  factsOf,
  listNodes,
  noteAt,
  observationsOf,
  outagesOf,
  quote,
} from '@lockstep/test-harness/explain';
import type { Evidence, FailedRun, Finding, SentFact, Stamp, StoreRun } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import type { Config } from '../src/config.ts';
import { CONFIGURATIONS, groupOf } from '../src/names.ts';
import type { ReshardObservation } from '../src/seen.ts';
import { arrivalsOf, describeArrival } from './arrivals.ts';
import { isClerk, isInShardGroup, mentionsShard } from './calls.ts';
import { movedByController, type Design } from './design.ts';
import { describeStoreWrites, storeKeyOf } from './store-calls.ts';
import { say } from './words.ts';

/** How many rows each part of the story may have. */
const MAX_ROWS = { proposals: 3, outages: 2, recoveries: 2, requests: 2 };

type Run = FailedRun<ReshardObservation>;

/** A call of `changeTo`. */
interface Proposal extends Stamp {
  readonly config: Config;
}

interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Returns this lab's design for a run in TypeScript, whose record has the calls of all controllers. */
export function recordedControllers(run: Run): Design {
  const configs = observationsOf(run, 'told').flatMap(({ seen }) => seen.config ?? []);
  const proposals = observationsOf(run, 'asked').flatMap(({ seen: { request }, node, atMs, event }) =>
    request.method === 'changeTo' ? [{ node, atMs, event, config: request.config }] : [],
  );
  return {
    ...movedByController(configs),
    explainConfiguration: (store) => explainLastChange(run, store, proposals),
    explainUnfinished(store, { shard, calls, untilMs }) {
      const earlier = proposals.filter(({ atMs }) => atMs <= untilMs);
      const last = earlier.findLast(({ config }) => movesShard(config, configs, shard));
      if (last === undefined) return [];
      const rivals = rivalsOf(last, earlier);
      const period = { fromMs: rivals[0]?.atMs ?? 0, toMs: untilMs };
      const faults = [...describeRecoveries(run, store, period), ...describeOutages(run, rivals, period)];
      const isCurrent = configs.some(({ number }) => number === last.config.number);
      // The moves say enough about a change that one controller has completed undisturbed.
      if (isCurrent && rivals.length === 1 && faults.length === 0) return [];
      const proposed = rivals.slice(-MAX_ROWS.proposals).map((one) => describeOwner(one, shard));
      const next = earlier.find(({ config }) => config.number > last.config.number);
      const writes = describeStoreWrites(store, period.fromMs, next?.atMs ?? untilMs);
      const requests = calls.filter(({ value }) => mentionsShard(value, shard));
      return [{ evidence: [...proposed, ...writes, ...faults, ...describeUndelivered(requests, rivals)] }];
    },
  };
}

function explainLastChange(run: Run, store: StoreRun, proposals: readonly Proposal[]): Finding {
  const last = proposals.at(-1);
  const rivals = last === undefined ? [] : rivalsOf(last, proposals);
  const period = { fromMs: rivals[0]?.atMs ?? 0, toMs: Infinity };
  const requests = store.calls.filter(
    ({ node, to, atMs }) => !isClerk(node) && isInShardGroup(to) && atMs >= period.fromMs,
  );
  const arrivals = arrivalsOf(store, requests).slice(-MAX_ROWS.requests);
  const writes = describeStoreWrites(store, period.fromMs, period.toMs);
  return {
    evidence: [
      ...writes,
      ...rivals.slice(-MAX_ROWS.proposals).map(describeProposal),
      ...describeRecoveries(run, store, period),
      ...describeOutages(run, rivals, period),
      ...arrivals.map((arrival) => describeArrival(arrival)),
      ...describeUndelivered(requests, rivals),
      describeComeback(run, period),
      last !== undefined && writes.length === 0 && say('no write', { at: formatMs(period.fromMs) }),
    ],
  };
}

function movesShard({ number, shards }: Config, configs: readonly Config[], shard: number): boolean {
  const before = configs.findLast((config) => config.number < number);
  return before?.shards[shard] !== shards[shard];
}

/** Returns the proposals with this one's number, itself included. */
function rivalsOf({ config }: Proposal, proposals: readonly Proposal[]): Proposal[] {
  return proposals.filter((other) => other.config.number === config.number);
}

function describeOwner(proposal: Proposal, shard: number): Evidence {
  const { node, config } = proposal;
  const values = { node, number: config.number, shard, gid: config.shards[shard] ?? 0 };
  return noteAt(proposal, say('proposed owner', values));
}

function describeProposal(proposal: Proposal): Evidence {
  const { node, config } = proposal;
  return noteAt(proposal, say('proposed', { node, number: config.number, owners: config.shards.join(' ') }));
}

/** Shows each proposer's last request, if no group received it. */
function describeUndelivered(requests: readonly SentFact[], proposals: readonly Proposal[]): Evidence[] {
  return proposals.flatMap(({ node, atMs }) => {
    const last = requests.findLast((call) => call.node === node && call.atMs >= atMs);
    return last === undefined || last.received !== undefined
      ? []
      : { at: last, sentence: describeCall(last) };
  });
}

/** Says what the last calls of `recover` read, whether they called a group, and when they returned. */
function describeRecoveries(run: Run, store: StoreRun, { fromMs, toMs }: Period): Evidence[] {
  const recoveries = observationsOf(run, 'asked').filter(
    ({ seen, atMs }) => seen.request.method === 'recover' && atMs >= fromMs && atMs <= toMs,
  );
  const returns = new Set<Stamp>(observationsOf(run, 'told').filter(({ seen }) => seen.config === undefined));
  return recoveries.slice(-MAX_ROWS.recoveries).map((asked) => {
    const { node } = asked;
    const later = run.facts.slice(run.facts.indexOf(asked)).filter((fact) => fact.node === node);
    const end = later.find((fact) => fact.kind === 'crash' || returns.has(fact));
    const hasReturned = end !== undefined && end.kind !== 'crash';
    const endMs = end?.atMs ?? Infinity;
    const calls = store.calls.filter(
      (call) => call.node === node && call.atMs >= asked.atMs && call.atMs < endMs,
    );
    const keys = new Set(calls.flatMap((call) => storeKeyOf(call) ?? []));
    const gids = new Set(calls.filter(({ to }) => isInShardGroup(to)).map(({ to }) => groupOf(to) ?? 0));
    const sentence = say('recovered', {
      node,
      keys: keys.size === 0 ? say('no keys', {}) : say('keys', { keys: [...keys].map((key) => quote(key)) }),
      groups: gids.size === 0 ? say('no groups', {}) : say('groups', { groups: [...gids].map(nameOfGroup) }),
      end: hasReturned ? say('returned', { at: formatMs(endMs) }) : say('not returned', {}),
    });
    return noteAt(asked, sentence);
  });
}

/** Says when the proposers crashed, or lost their links to groups or to the store. */
function describeOutages(run: Run, proposals: readonly Proposal[], { fromMs, toMs }: Period): Evidence[] {
  const outages = outagesOf(run).filter(
    (outage) =>
      proposals.some(({ node }) => node === outage.node) &&
      outage.fromMs >= fromMs &&
      outage.fromMs <= toMs &&
      (outage.kind === 'down' || groupOf(outage.peer ?? '') !== undefined),
  );
  const faults = Map.groupBy(outages, (outage) => `${outage.node} ${outage.kind} ${outage.fromMs}`);
  return [...faults.values()].slice(0, MAX_ROWS.outages).flatMap((links) => {
    const [first] = links;
    if (first === undefined) return [];
    const { node, kind } = first;
    const at = { node, atMs: first.fromMs };
    if (kind === 'down') return noteAt(at, say('crashed', { node }));
    const peers = Map.groupBy(
      links.flatMap(({ peer }) => peer ?? []),
      groupOf,
    );
    const names = [...peers].flatMap(([gid = 0, servers]): (string | Sentence)[] => {
      const all = run.allServers?.filter((server) => groupOf(server) === gid) ?? [];
      return servers.length < all.length ? servers : [nameOfGroup(gid)];
    });
    const healedMs = Math.max(...links.map((link) => link.toMs));
    const until = healedMs === Infinity ? '' : say('until', { at: formatMs(healedMs) });
    return noteAt(at, say('cut off', { node, peers: names, until }));
  });
}

/** A limit on a controller's wait counts from the time when its group is back. */
function describeComeback(run: Run, { fromMs }: Period): Evidence | undefined {
  const boots = factsOf(run, 'boot').filter(({ node, atMs }) => isInShardGroup(node) && atMs > fromMs);
  const last = boots.at(-1);
  if (last === undefined) return undefined;
  const servers = boots.filter(({ atMs }) => atMs === last.atMs).map(({ node }) => node);
  return noteAt(last, say('rebooted', { servers: listNodes(servers) }));
}

function nameOfGroup(gid: number): Sentence {
  return gid === CONFIGURATIONS ? say('the store', {}) : say('group', { gid });
}
