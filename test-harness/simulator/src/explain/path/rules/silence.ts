/* Rules for things that never happened, such as an election that never ends: the network's faults, and the retries. */
import { firstOfEach } from '../../../trace/groups.ts';
import {
  effectsOf,
  idOf,
  measuredSince,
  triggerOf,
  type Clue,
  type EvidenceByWork,
  type Story,
} from '../story.ts';
import { isScalesNote } from '../../../trace/hints.ts';
import { messageOf, type WorkItem } from '../../../trace/work-items.ts';

/** How many steps we show for a timeout. */
const MAX_SHOWN = 8;

/** How many work items we search, counting from the end of the run. */
const MAX_WORKS = 5_000;

/** Finds the last network fault before the first step, and the last one before the final step. */
export function* network({ works }: Story, evidence: EvidenceByWork): Iterable<Clue> {
  const sequences = [...evidence.keys()].map(({ opener }) => opener.sequence);
  yield { work: works.lastOf(undefined, 'fault', Math.min(...sequences)) };
  yield { work: works.lastOf(undefined, 'fault', Math.max(...sequences)) };
}

/** Finds the last round of any activity that repeated while the test waited. */
export function* lastRound(story: Story, found: EvidenceByWork): Iterable<Clue> {
  // If an operation returned or a node did something wrong, the problem is a wrong answer rather than a missing one.
  const notes = [...found.values()].flatMap((evidence) => evidence.notes);
  const hasReturned = notes.some((note) => idOf(note) === 'trace/returns');
  const hasCulprit = story.violation.node !== undefined && found.size > 0;
  if (hasReturned || hasCulprit) return;

  const recent = latestWorks(story);
  const withEffects = recent.filter((work) => effectsOf(story, work).length > 0);
  const deliveries = recent.filter((work) => messageOf(work) !== undefined && !story.isReplication(work));
  const examples = firstOfEach([...withEffects, ...deliveries], triggerOf);
  const room = Math.max(0, MAX_SHOWN - found.size);
  for (const work of examples.slice(0, room)) yield { work };
}

/** Returns what the nodes did during the wait or the measurement that failed, latest first. */
function latestWorks(story: Story): WorkItem[] {
  // A test's current round starts at its last note about sizes. Earlier rounds don't explain this timeout.
  const roundStart = story.trace.findLast(({ phrase }) => isScalesNote(phrase))?.sequence ?? 0;
  const sinceUs = measuredSince(story) ?? 0;
  return story.works.all
    .filter(({ node }) => node !== undefined)
    .filter(({ opener }) => opener.atUs >= sinceUs && opener.sequence > roundStart)
    .slice(-MAX_WORKS)
    .toReversed();
}
