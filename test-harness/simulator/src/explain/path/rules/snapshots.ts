import { say } from '../../../trace/words.ts';
import { messageOf, textsOf } from '../../../trace/works.ts';
import { idOf, type Clue, type Story } from '../story.ts';

const APPLIED = 'applied/';

/** Finds the last snapshot that the failing server restored, or the server that gave a client the failing answer. */
export function* snapshots({ violation, works, groups, states, phrases }: Story): Iterable<Clue> {
  const answers = (violation.contradicts ?? []).flatMap(({ node, atUs }) => {
    const work =
      groups.of(node) === undefined ? works.lastOf(node, ({ opener }) => opener.atUs === atUs) : undefined;
    const message = work && messageOf(work);
    return message?.isReply === true ? [{ server: message.from, sent: work?.opener.parent ?? 0 }] : [];
  });
  const [answer] = answers.sort((a, b) => b.sent - a.sent);
  const { server = violation.node, sent = Infinity } = answer ?? {};
  const restored = states.findLast(
    ([sequence, , node, name, text]) =>
      node === server &&
      sequence <= sent &&
      name.startsWith(APPLIED) &&
      idOf(phrases.of(text ?? '')) === 'trace/snapshot',
  );
  const work = restored && works.lastOf(server, () => true, restored[0] + 1);
  if (restored === undefined || work === undefined) return;
  const index = Number(restored[3].slice(APPLIED.length));
  // A lab that observes snapshots describes them itself.
  yield textsOf(work, 'observe').length > 0 ? { work } : { work, says: say('gets a snapshot', { index }) };
}
