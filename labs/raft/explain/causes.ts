/* A student's code has several faults, and harmless oddities too. This says which of them can cause which failure. */
import type { Finding } from '@lockstep/test-harness/explain';
import type { LogRun } from '../src/leads.ts';
import { leaderless } from './leaderless.ts';

/** Safety is about terms and their leaders, or about the log. Liveness is about a stable leader, or any other delay. */
type Harm = 'terms' | 'log' | 'no leader' | 'delay';

const OF_TERMS = ['election safety', 'election needs a majority', 'term monotonicity'];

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
  return HARMS[title].some((one) => one === harm);
}

/** Lists the mistakes that can't have caused this failure. */
export function ruledOutFor(run: LogRun, breaches: readonly Finding[]): string[] {
  const harm = harmOf(run);
  const titles = (Object.keys(HARMS) as Title[]).filter((title) => !canCause(title, harm));
  // Broken timers on several servers cause races that unfinished code isn't meant to survive yet.
  const isStorm = breaches.filter(({ wrong }) => wrong?.title === 'election too soon').length > 1;
  return titles.filter((title) => !isStorm || title !== 'election too soon');
}

function harmOf(run: LogRun): Harm {
  const { kind, property, lead } = run.violation;
  if (kind !== 'liveness' && kind !== 'budget') return OF_TERMS.includes(property) ? 'terms' : 'log';
  return lead?.kind === 'unprovoked' || leaderless(run).length > 0 ? 'no leader' : 'delay';
}
