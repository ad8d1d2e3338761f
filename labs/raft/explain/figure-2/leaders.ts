/* Figure 2's rules for leaders. */
import type { Returned, Sent } from '@lockstep/test-harness/explain';
import type { Reply, Request } from './messages.ts';
import type { Leadership, Model, Server, Step } from './model.ts';
import { countedReplies } from './promises.ts';
import { say } from './words.ts';

/** Notes that a leader's log reaches `index`. */
export function appends(model: Model, server: Server, led: Leadership, index: number): void {
  if (index <= led.last.index) return;
  led.last = { index, term: led.term };
  model.allow(server, led.last);
  if (server.offeredTerm <= led.term && (server.crash === undefined || server.isLeader))
    server.atLeast = led.last;
}

/** Checks a leader's request as it's sent. */
export function replicates(model: Model, server: Server, led: Leadership, request: Request, at: Sent): void {
  const { kind, term, prev, last, commit = 0 } = request;
  if (prev === undefined || last === undefined) return;
  if (last.term === term) appends(model, server, led, last.index);
  const wrong = [prev, last].find((entry) => !model.tree.has(led.last, entry));
  // A former leader's log may have changed, and followers ignore its requests.
  if (wrong !== undefined && server.term <= term) {
    const summary = say('wrong/not in the log', {
      node: server.id,
      to: at.to,
      what: say(kind === 'snapshot' ? 'a snapshot' : wrong === prev ? 'a request' : 'entries', {}),
      entry: model.show(wrong),
      own: model.showInstead(led.last, wrong),
    });
    // A follower merely rejects a wrong prevLogTerm.
    const isOver = (): boolean => (model.servers.get(at.to)?.accepted?.call.atMs ?? 0) > at.atMs;
    model.report({
      title: 'request differs from the log',
      blame: true,
      at,
      summary,
      rule: say('rule/not in the log', {}),
      ...(wrong === prev && { isOver }),
    });
  }
  model.commitOrigin ??= commit;
  led.announced = Math.max(led.announced, commit - model.commitOrigin);
  commits(model, server, led, commit - Math.max(model.commitOrigin, 0), at);
}

/** Counts a follower's reply, and works out what the leader may commit. */
export function counts(model: Model, led: Leadership, { last }: Request, reply: Reply, at: Returned): void {
  const [progress, follower] = [led.followers.get(at.call.to), model.servers.get(at.call.to)];
  if (progress === undefined || follower === undefined || last === undefined) return;
  const held = Math.max(...follower.atMost.map((log) => model.tree.common(log, led.last).index));
  const hinted = Math.min(reply.hint - model.origin, follower.offeredTerm > led.term ? Infinity : held);
  if (reply.isYes) progress.match = Math.max(progress.match, last.index, hinted);
  const matches = [...led.followers.values()].map(({ match }) => match).sort((a, b) => b - a);
  const onMajority = model.tree.at(led.last, matches[Math.floor(model.servers.size / 2) - 1] ?? 0);
  // An entry of an earlier term is also safe once every server has it (Raft §5.4.2).
  const safe = onMajority.term === led.term ? onMajority : model.tree.at(led.last, matches.at(-1) ?? 0);
  if (safe.index > model.committed.index) model.committed = safe;
  if (led.due !== undefined && led.due.index <= led.announced) led.due = undefined;
  if (safe.term === led.term && safe.index === last.index && reply.isYes)
    led.due ??= { index: safe.index, at };
}

/** Checks a leader's commit index. */
export function commits(model: Model, server: Server, led: Leadership, index: number, at: Step): void {
  if (index <= model.committed.index || index > led.last.index) return;
  const entry = model.tree.at(led.last, index);
  const followers = [...led.followers];
  const isOnMajority = model.isMajority(1 + followers.filter(([, { match }]) => match >= index).length);
  const id = isOnMajority ? 'old term' : 'no majority';
  const values = { node: server.id, term: led.term, entry: model.show(entry), index: index + model.origin };
  const matches = followers.map(([node, { match }]) => say('match', { node, index: match + model.origin }));
  model.report({
    title: 'committed too early',
    // The line that applies or announces an entry isn't the one that committed it.
    blame: false,
    at,
    summary: say(`wrong/${id}`, values),
    rule: say(`rule/${id}`, {}),
    steps: countedReplies(server, false),
    remark: say('matches', { ...values, matches }),
    isOver: () => model.tree.has(model.committed, entry),
  });
}
