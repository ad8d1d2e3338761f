/**
 * `nx run bench:partial-networks` measures each log, with and without the option `preVote`, on every network of three
 * servers and on drawn networks of five. `--drawn N` sets how many (default 200), and `--seed N` picks other networks
 * and runs. It fails if the option misses its bound, or loses a network on which the plain log makes progress.
 */
import { parseArgs } from 'node:util';
import {
  connectedMajorities,
  drawNetworks,
  NAMED_NETWORKS,
  networksOfThree,
} from '@lockstep/simulate/partial-networks';
import { median, print } from '../measure.ts';
import { LOGS, MIN_SHARE, Trial, type Outcome } from './trial.ts';

const { values } = parseArgs({
  options: { drawn: { type: 'string', default: '200' }, seed: { type: 'string', default: '1' } },
});
const [drawn, seed] = [Number(values.drawn), Number(values.seed)];
if (!Number.isInteger(drawn) || drawn < 0 || drawn > 10_000)
  throw new RangeError('--drawn must be a whole number from 0 to 10000');
if (!Number.isInteger(seed)) throw new RangeError('--seed must be a whole number');

const all = [...networksOfThree(), ...drawNetworks(drawn, String(seed))];
const bounded = all.filter((network) => connectedMajorities(network).length > 0);
const others = [...all, ...NAMED_NETWORKS.filter(({ servers }) => servers > 3)].filter(
  (network) => connectedMajorities(network).length === 0,
);
print(`${bounded.length} networks have a connected majority, and ${others.length} don't.`);

for (const [title, create] of Object.entries(LOGS)) {
  const plain = new Trial(create, false);
  const withOption = new Trial(create, true);
  report(title, await measureAll(plain));
  const outcomes = await measureAll(withOption);
  report(`${title} with preVote`, outcomes);
  if (outcomes.some(({ share, isSettled }) => share < MIN_SHARE || !isSettled)) process.exitCode = 1;
  await compareOthers(plain, withOption);
}

async function measureAll(trial: Trial): Promise<Outcome[]> {
  const outcomes: Outcome[] = [];
  // Each network gets its own seed, so that they don't all share the same timeouts.
  for (const [i, network] of bounded.entries())
    outcomes.push(await trial.measure(network, seed * all.length + i));
  return outcomes;
}

function report(title: string, outcomes: readonly Outcome[]): void {
  const slow = outcomes.filter(({ share }) => share < MIN_SHARE).length;
  const unsettled = outcomes.filter(({ isSettled }) => !isSettled).length;
  const middle = percent(median(outcomes.map(({ share }) => share)));
  const latestMs = Math.round(Math.max(...outcomes.map(({ lastElectionMs }) => lastElectionMs)));
  print(`\n${title}: median ${middle}, ${slow} below ${percent(MIN_SHARE)}, ${unsettled} unsettled`);
  print(`  latest election: after ${latestMs} ms`);
  for (const { network, share, puts, elections } of outcomes
    .toSorted((a, b) => a.share - b.share)
    .slice(0, 3))
    print(
      `  ${percent(share)}, ${puts} puts, ${elections} elections: ${network.servers} servers, ${network.links}`,
    );
}

/** No contract promises progress without a connected majority, but the option shouldn't take it away. */
async function compareOthers(plain: Trial, withOption: Trial): Promise<void> {
  let lost = 0;
  for (const network of others) {
    const before = await plain.count(network, seed);
    const after = await withOption.count(network, seed);
    if (after.puts >= MIN_SHARE * before.puts) continue;
    lost++;
    process.exitCode = 1;
    print(`  ${after.puts} puts instead of ${before.puts}: ${network.servers} servers, ${network.links}`);
  }
  print(`  without a connected majority: ${lost} below ${percent(MIN_SHARE)} of the plain log's puts`);
}

function percent(share: number): string {
  return `${Math.floor(100 * share)} %`;
}
