import { expect, it } from 'vitest';
import { interrupt } from './interruptions.ts';
import { SCENARIOS } from './writing-commands.ts';

for (const [name, scenario] of Object.entries(SCENARIOS))
  it(`${name} leaves a whole result, whichever write a kill or a full disk stops`, async ({ annotate }) => {
    const { problems, counts } = await interrupt(scenario);
    await annotate(JSON.stringify(counts));
    expect(problems).toEqual([]);
  });
