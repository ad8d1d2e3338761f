/* Rules for crashes and restarts. If a server votes twice in a term, the crash between its votes explains why. */
import { effectsOf, type Clue, type EvidenceByWork, type Story } from '../story.ts';
import type { WorkItem } from '../../../trace/work-items.ts';

/** Finds the crashes and reboots that may have made a node forget what it did. */
export function* crashes(story: Story, evidence: EvidenceByWork): Iterable<Clue> {
  const { works } = story;
  // An action is a step that another rule has found, or its cause, such as the sending of the message that it handled.
  const stepsAndCauses = [...evidence.keys()].flatMap((work) => [work, works.causeOf(work) ?? work]);
  const isBareRestart = (work: WorkItem): boolean =>
    isBootOrCrash(work) && effectsOf(story, work).length === 0;
  const actions = stepsAndCauses.filter((work) => !isBareRestart(work));
  for (const crash of works.all) {
    if (crash.opener.kind !== 'crash') continue;
    const nodeActions = actions.filter(({ node }) => node === crash.node);
    yield* cluesOfCrash(story, evidence, crash, nodeActions);
  }
}

/** Returns a crash and the boot after it, if the crash follows one of the node's relevant `actions`. */
function cluesOfCrash(
  { works }: Story,
  evidence: EvidenceByWork,
  crash: WorkItem,
  actions: readonly WorkItem[],
): Clue[] {
  const crashedAt = crash.opener.sequence;
  const sequences = actions.map(({ opener }) => opener.sequence);
  const hasActedBefore = sequences.some((sequence) => sequence < crashedAt);
  if (!hasActedBefore) return [];

  // If a node crashes several times in a row, show only the last crash.
  const nextAction = Math.min(...sequences.filter((sequence) => sequence > crashedAt));
  if (works.lastOf(crash.node, 'crash', nextAction) !== crash) return [];

  // If the node only caused steps of others, show its crash only if it acts again later.
  const actsAgain = sequences.some((sequence) => sequence > crashedAt);
  const hasOwnStep = actions.some((work) => evidence.has(work));
  if (!actsAgain && !hasOwnStep) return [];

  // A node that never acts again can't act on what it forgot, so its crash gets half the weight.
  const worth = actsAgain ? 1 : 0.5;
  const clues = [{ work: crash, worth }];
  const boot = works.lastOf(crash.node, 'boot', nextAction);
  if (boot !== undefined && boot.opener.sequence > crashedAt) clues.push({ work: boot, worth });
  return clues;
}

/** Finds the failing node's last restart. It matters most if the code threw, because some state may be missing. */
export function lastRestart({ violation: { node, property }, works }: Story): Clue[] {
  if (node === undefined) return [];
  const boot = works.lastOf(node, 'boot');
  if (boot === undefined) return [];
  // A node that has never used its disk had nothing to restore.
  const lastWrite = works.lastOf(node, 'disk-done', boot.opener.sequence);
  if (lastWrite === undefined) return [];
  return [{ work: boot, worth: property === 'crash' ? 1 : 0.4 }];
}

/**
 * Finds the restarts that a path would hide, latest first. Without them, a node would seem to be up all the time
 * between two of its steps, or to act while it's down.
 */
export function hiddenRestarts({ works }: Story, path: readonly WorkItem[]): WorkItem[] {
  const latestFirst = path.toSorted((a, b) => b.opener.sequence - a.opener.sequence);
  const restarts: WorkItem[] = [];
  for (const [i, step] of latestFirst.entries()) {
    if (isBootOrCrash(step)) continue;
    const previous = latestFirst.slice(i + 1).find(({ node }) => node === step.node);
    const boot = works.lastOf(step.node, 'boot', step.opener.sequence);
    if (previous === undefined || boot === undefined) continue;
    if (boot.opener.sequence > previous.opener.sequence) restarts.push(boot);
  }
  return restarts;
}

function isBootOrCrash({ opener }: WorkItem): boolean {
  return opener.kind === 'boot' || opener.kind === 'crash';
}
