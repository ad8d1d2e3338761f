import { newsOf, type Clue, type Found, type Story } from '../story.ts';
import type { Work } from '../../../trace/works.ts';

/** Finds the crashes and reboots that may have made a node forget what it did. */
export function* crashes(story: Story, found: Found): Iterable<Clue> {
  const { works } = story;
  // Sending a message counts as acting, even without a visible change.
  const all = [...found.keys()].flatMap((work) => [work, works.causeOf(work) ?? work]);
  const acts = all.filter(
    (work) => !['boot', 'crash'].includes(work.opener.kind) || newsOf(story, work).length > 0,
  );
  for (const crash of works.all.filter(({ opener }) => opener.kind === 'crash')) {
    const { node, opener } = crash;
    const own = acts.filter((work) => work.node === node).map((work) => work.opener.sequence);
    const next = Math.min(...own.filter((sequence) => sequence > opener.sequence));
    // If a node crashes several times in a row, show only the last crash.
    const isLast = works.lastOf(node, 'crash', next) === crash;
    if (!isLast || !own.some((sequence) => sequence < opener.sequence)) continue;
    // If the node did nothing but send a message, show its crash only if it acts again later.
    if (next === Infinity && !acts.some((work) => work.node === node && found.has(work))) continue;
    const boot = works.lastOf(node, 'boot', next);
    const isUp = boot !== undefined && boot.opener.sequence > opener.sequence;
    for (const work of isUp ? [crash, boot] : [crash]) yield { work, worth: next === Infinity ? 0.5 : 1 };
  }
}

/** Finds the failing node's last restart. It matters most if the code threw, because some state may be missing. */
export function lastRestart({ violation: { node, property }, works }: Story): Clue[] {
  const boot = node === undefined ? undefined : works.lastOf(node, 'boot');
  // A node that has never used its disk had nothing to restore.
  if (boot === undefined || works.lastOf(node, 'disk-done', boot.opener.sequence) === undefined) return [];
  return [{ work: boot, worth: property === 'crash' ? 1 : 0.4 }];
}

/**
 * Finds the restarts that a path would hide, latest first. Without them, a node would seem to be up all the time
 * between two of its steps, or to act while it's down.
 */
export function hiddenRestarts({ works }: Story, path: readonly Work[]): Work[] {
  const steps = path.toSorted((a, b) => b.opener.sequence - a.opener.sequence);
  return steps.flatMap(({ node, opener: { kind, sequence } }, i) => {
    const before = steps.slice(i + 1).find((work) => work.node === node);
    const boot = works.lastOf(node, 'boot', sequence);
    if (before === undefined || boot === undefined || kind === 'boot' || kind === 'crash') return [];
    return boot.opener.sequence > before.opener.sequence ? [boot] : [];
  });
}
