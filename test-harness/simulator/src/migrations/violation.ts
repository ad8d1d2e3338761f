import type { Phrase, Value } from '@lockstep/sentences';
import { withDeclaration, type Property } from '../suite/verdict.ts';
import { isPhrase } from '../trace/bounded.ts';
import { upgradeBoundName } from './bound-names.ts';

type Row = readonly [headline: string, expected?: string];

/** The labs' properties, from the time before a violation stored its lab's declaration. */
const ROWS: Readonly<Record<string, Row>> = {
  agreement: ['no agreement', 'a majority commits and applies each command in time'],
  'agreement on the term': ['servers disagree on the term', 'connected servers settle on one term'],
  'answers need a majority': ['answer without a majority', 'a server answers only with a majority behind it'],
  'apply order': ['applied out of order', 'a server applies its log in order, without gaps or repeats'],
  'atomic commit': ['output not committed atomically', 'an output file appears complete, and never changes'],
  atomicity: ['partial transaction', 'a transaction takes effect completely or not at all'],
  availability: ['service unavailable', 'the service keeps answering its clients'],
  boot: ['slow boot'],
  'bounded lag': ['primary too far ahead'],
  causality: ['wrong versions', 'a write replaces exactly the versions that its client had read'],
  completion: ['job ends too early', 'the job and its workers end only when all output is complete'],
  configurations: ['wrong configuration', 'each change makes one configuration, the same on all servers'],
  convergence: ["replicas don't converge", 'connected replicas end up with the same data'],
  counter: ['wrong counter'],
  counters: ['wrong counter'],
  'deterministic replay': [
    'backup diverges',
    "the backup gets the primary's inputs at the same instructions",
  ],
  'disk requests': ['disk request stuck', "each of the guest's disk requests completes"],
  durability: ['lost write', 'a write survives once a client has seen it'],
  'election safety': ['conflicting leaders', 'each election has at most one winner'],
  'genuine inputs': ['wrong input to the guest', "the guest's inputs come from the devices"],
  'genuine outputs': ['invented output', 'each output comes from the guest'],
  'genuine state': ['wrong state restored', 'only a spare restores a machine, from a real snapshot'],
  integrity: ['wrong value', 'a read returns the values that clients wrote'],
  'job completion': ["job doesn't finish", 'the job succeeds in time'],
  'job failure': ['job failure not reported'],
  'leader append-only': ["leader's log shrinks", 'a leader only appends to its log'],
  'leader completeness': [
    'leader lacks a committed command',
    'a committed command survives each change of leader',
  ],
  'leader election': ['no leader', 'a connected majority elects a leader in time'],
  'leader stability': ['needless election', 'a leader stays in office while it can reach a majority'],
  'linearizable reads': ['wrong read index', 'a read sees all commands that were committed before it began'],
  'log indexes': ['wrong log index'],
  'log matching': ['logs diverge'],
  'log size': ['too much stored data'],
  'no deadlock': ['deadlock'],
  'no packet lost': ['lost packet', "each of the guest's packets goes out"],
  'no packet twice': ['packet sent twice'],
  'no resurrection': ['old value returns', 'a deleted or replaced value stays gone'],
  'one disk': ['wrong data on the disk', 'the disk holds what a single machine would have written'],
  'one machine': ['wrong answer'],
  'one primary': ['split brain', 'only the winner of the latest epoch acts as the primary'],
  'only the owner serves': ['wrong group serves a shard', "only a shard's owner answers for its keys"],
  output: ['wrong output', 'the output equals that of a sequential run'],
  'output rule': ['output released too early', "an output waits for the backup's acknowledgement"],
  quorum: ['answer without a quorum', 'an operation returns only after enough replicas have replied'],
  'reduce attempts': ['futile reduce attempts'],
  'reduce input': ['wrong input to reduce'],
  redundancy: ['no new backup', 'a spare becomes the backup in time'],
  register: ['wrong register value'],
  replay: ['backup falls behind', 'the backup catches up with the primary'],
  replication: ['too few replicas'],
  set: ['wrong set members'],
  'single-machine equivalence': [
    'outputs contradict each other',
    'the service behaves like a single machine',
  ],
  'size of metadata': ['too much metadata'],
  'snapshot kept': ['lost snapshot'],
  'snapshot size': ['too much stored data'],
  speed: ['too slow'],
  stability: ['needless failover', 'healthy servers keep their roles'],
  'state machine safety': ['state machines diverge', 'all servers apply the same command at each index'],
  'term monotonicity': ['wrong term'],
  timers: ["guest's timer is late", "the guest's timer fires on time, also after a failover"],
  validity: ['wrong command applied', 'a command is applied only where start() put it'],
  'whole records': ['wrong input to map', "map gets whole lines of the job's inputs"],
  'worker exit': ["workers don't exit"],
};

const BLAMED = /^(?:apply order|atomic commit|genuine .*|one primary|output rule|whole records)$/;

/** These properties only exceed a limit, which a violation didn't always store. So does {@link LATE_PACKET}. */
const LIMITS = ['size of metadata', 'bounded lag', 'shutdown'];
const LATE_PACKET = 'primary-backup/no packet twice/late';

/** A violation in a failure file or in a grader's results. */
export interface StoredViolation {
  readonly property: string;
  readonly message: string;
  readonly phrase?: Phrase | undefined;
  readonly explanation?: StoredViolation | undefined;
}

/**
 * Upgrades a violation that 1.9.0 or an earlier release stored, and its explanation. A bound gets today's name, and a
 * property gets the declaration that its lab had then.
 */
export function upgradeViolation<Stored extends StoredViolation>(stored: Stored): Stored {
  const { property, message, explanation } = stored;
  const renamed = stored.phrase && withBoundNames(stored.phrase);
  const missing = missingDeclaration(stored);
  const plain = { id: 'world/text', values: { text: message } };
  const phrase = Object.keys(missing).length === 0 ? renamed : withDeclaration(renamed ?? plain, missing);
  return {
    ...stored,
    property: upgradeBoundName(property),
    ...(phrase && { phrase }),
    ...(explanation && { explanation: upgradeViolation(explanation) }),
  };
}

function missingDeclaration({ property, phrase }: StoredViolation): Partial<Property> {
  const limit = LIMITS.includes(property) || phrase?.id === LATE_PACKET ? { isLimit: true } : {};
  const row = Object.hasOwn(ROWS, property) ? ROWS[property] : undefined;
  if (row === undefined || phrase?.values['headline'] !== undefined) return limit;
  const [headline, expected] = row;
  const isBlamed = BLAMED.test(property) && phrase?.values['blame'] === undefined;
  return { headline, expected, ...(isBlamed && { blame: true }), ...limit };
}

/** The id of a bound's own sentence ends with the bound's name. */
function withBoundNames({ id, values }: Phrase): Phrase {
  const inner = (value: Value): Value =>
    typeof value !== 'object' ? value : isPhrase(value) ? withBoundNames(value) : value.map(inner);
  return {
    id: id.replace(/(?<=\/bound\/[^/]+\/).+/, upgradeBoundName),
    values: Object.fromEntries(Object.entries(values).map(([name, value]) => [name, inner(value)])),
  };
}
