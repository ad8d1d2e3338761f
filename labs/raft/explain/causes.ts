/*
 * Decides which mistakes can cause which failure. Unfinished code often has several. If a test finds two different
 * entries at one index, an election timer that fired too soon isn't the reason, so the report mustn't open with it.
 */
import type { Finding } from '@lockstep/test-harness/explain';
import type { LogRun } from '../src/leads.ts';
import { leaderless } from './leaderless.ts';

/** Safety is about terms and their leaders, or about the log. Liveness is about a stable leader, or any other delay. */
type Harm = 'terms' | 'log' | 'no leader' | 'delay';

const TERM_PROPERTIES = ['election safety', 'election needs a majority', 'term monotonicity'];

/** What each mistake can lead to, by its title. */
const HARMS = {
  'leader without a majority': ['terms', 'log', 'no leader', 'delay'],
  'stale request accepted': ['terms', 'log', 'no leader', 'delay'],
  'later term ignored': ['terms', 'log', 'no leader', 'delay'],
  "old leader doesn't step down": ['terms', 'no leader', 'delay'],
  // A second vote matters only if it elects a second leader, and that ends the run.
  'two votes in one term': ['terms'],
  'changed vote': ['terms'],
  'wrong last entry': ['log', 'no leader', 'delay'],
  'vote for an outdated log': ['log', 'no leader', 'delay'],
  'consistency check skipped': ['log', 'delay'],
  'acknowledged entries lost': ['log', 'delay'],
  'request differs from the log': ['log', 'delay'],
  'committed too early': ['log', 'delay'],
  'wrong commit index': ['log', 'delay'],
  'log matching': ['log', 'delay'],
  'leader completeness': ['log', 'delay'],
  // Raft stays safe whichever messages are lost, and whenever its timers fire.
  'matching request rejected': ['no leader', 'delay'],
  'vote wrongly denied': ['no leader', 'delay'],
  'old term in a reply': ['no leader', 'delay'],
  'election too soon': ['no leader', 'delay'],
  'no votes requested': ['no leader', 'delay'],
  'no heartbeats': ['no leader', 'delay'],
  'entry not committed': ['delay'],
  'replication is stuck': ['delay'],
} satisfies Record<string, Harm[]>;

/** The title of a breach of Figure 2, or the property of an advisory judge. */
export type Title = keyof typeof HARMS;

/** Reports whether a mistake can do this harm. */
export function canCause(title: Title, harm: Harm): boolean {
  const harms: readonly Harm[] = HARMS[title];
  return harms.includes(harm);
}

/** Lists the mistakes that can't have caused this failure. */
export function ruledOutFor(run: LogRun, breaches: readonly Finding[]): string[] {
  const harm = harmOf(run);
  const titles = Object.keys(HARMS) as Title[];
  const ruledOut = titles.filter((title) => !canCause(title, harm));
  // Broken timers on several servers cause races that unfinished code isn't meant to survive yet.
  const earlyElections = breaches.filter(({ wrong }) => wrong?.title === 'election too soon');
  if (earlyElections.length > 1) return ruledOut.filter((title) => title !== 'election too soon');
  return ruledOut;
}

function harmOf(run: LogRun): Harm {
  const { kind, property, lead } = run.violation;
  const isAboutProgress = kind === 'liveness' || kind === 'budget';
  if (!isAboutProgress) return TERM_PROPERTIES.includes(property) ? 'terms' : 'log';
  if (lead?.kind === 'unprovoked' || leaderless(run).length > 0) return 'no leader';
  return 'delay';
}
