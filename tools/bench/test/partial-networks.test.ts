import {
  connectedMajorities,
  drawNetworks,
  NAMED_NETWORKS,
  networksOfThree,
} from '@lockstep/simulate/partial-networks';
import { describe, expect, test } from 'vitest';
import { LOGS, MIN_SHARE, Trial } from '../src/partial-networks/trial.ts';

const CHAINED = { servers: 3, links: '0-1 1-2' };

test('a majority is connected only if each of its links works both ways', () => {
  expect(connectedMajorities(CHAINED)).toEqual([
    [0, 1],
    [1, 2],
  ]);
  expect(connectedMajorities({ servers: 5, links: '0-1 0-2 1>2 3-4' })).toEqual([]);
});

test('the networks of three are all 64 choices of links, if the followers may swap', () => {
  const directions = (links: string): string[] =>
    [...links.matchAll(/(\d)([->])(\d)/g)].flatMap(([, a, kind, b]) =>
      kind === '-' ? [`${a}${b}`, `${b}${a}`] : [`${a}${b}`],
    );
  const swapped = (links: string): string => links.replace(/[12]/g, (server) => (server === '1' ? '2' : '1'));
  const all = networksOfThree().flatMap(({ links }) => [links, swapped(links)]);
  expect(new Set(all.map((links) => directions(links).toSorted().join())).size).toBe(64);
});

describe.each(Object.entries(LOGS))('%s', (title, create) => {
  const withOption = new Trial(create, true);

  test('keeps its leader with preVote on a network where it otherwise never settles', async () => {
    const network = title === 'Raft' ? { servers: 3, links: '0-1 2>0 2>1' } : CHAINED;
    expect(await new Trial(create, false).count(network, 1)).toSatisfy(({ elections }) => elections > 10);
    expect(await withOption.count(network, 1)).toMatchObject({ elections: 0 });
  });

  test('keeps its speed with preVote on a sample of the drawn networks', { tags: 'ci' }, async () => {
    for (const network of drawNetworks(3, 'sample')) {
      const { share, isSettled } = await withOption.measure(network, 1);
      expect(share, network.links).toBeGreaterThanOrEqual(MIN_SHARE);
      expect(isSettled, network.links).toBe(true);
    }
  });

  test(
    "makes progress with preVote in Omni-Paxos's scenarios that need a new leader",
    { tags: 'ci' },
    async () => {
      // A Raft server with a stale log can't be elected, with or without the option.
      const names = title === 'Raft' ? ['quorum loss'] : ['quorum loss', 'constrained election'];
      const networks = NAMED_NETWORKS.filter(({ name }) => names.includes(name));
      expect(networks).toHaveLength(names.length);
      for (const network of networks) {
        const { puts, elections } = await withOption.count(network, 1);
        expect(puts, network.name).toBeGreaterThan(500);
        expect(elections, network.name).toBe(1);
      }
    },
  );
});
