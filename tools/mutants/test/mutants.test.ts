import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { discoverLabs, readReference } from '@lockstep/test-harness/runner';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  classifyOutcomes,
  findMutants,
  testMutants,
  parseExplained,
  sample,
  type MutationTestOptions,
  type Outcome,
} from '../src/index.ts';
import { counterLab, ledgerSources } from './lab.ts';

const seeds = ['1', '2'];

/** The compiler needs half a second to find these, so the tests share them. */
const ofCounters = counterLab().then(({ sources }) => findMutants(sources));
const ofLedgers = findMutants(ledgerSources());

async function huntCounters(jobs: number, more: Partial<MutationTestOptions> = {}): Promise<Outcome[]> {
  const { lab, sources } = await counterLab();
  const tests = lab.parts.flatMap((part) => part.tests);
  return testMutants(await ofCounters, { sources, base: { lab, layers: {} }, tests, seeds, jobs, ...more });
}

let hunted: Promise<Outcome[]> | undefined;
/** A mutation run with one child process. Most tests check its outcome. */
const huntOnce = (): Promise<Outcome[]> => (hunted ??= huntCounters(1));

/** `total.ts:4 sum = 1 survived`, in the order of the text. */
const fates = (outcomes: readonly Outcome[]): string[] =>
  outcomes.map(({ mutant, fate, killer }) => {
    const by =
      killer === undefined ? '' : ` by ${killer.test}, seed ${killer.seed ?? 'none'}: ${killer.property}`;
    return `${mutant.file}:${mutant.line} ${mutant.after} ${fate}${by}`;
  });

const find = (outcomes: readonly Outcome[], after: string): Outcome | undefined =>
  outcomes.find(({ mutant }) => mutant.after === after);

describe('the mutants of some sources', () => {
  it('change one thing each, and never types, imports or log calls', async () => {
    const mutants = await ofCounters;
    const inTotal = mutants.filter(({ file }) => file === 'total.ts').map(({ after }) => after);
    expect(inTotal).toEqual([
      'let sum = 1;',
      'if (true) sum += value;',
      'if (false) sum += value;',
      'if (!(value > 0)) sum += value;',
      'if (value >= 0) sum += value;',
      'if (value < 0) sum += value;',
      'if (value > 1) sum += value;',
      'if (value > 0) ;',
      'if (value > 0) sum -= value;',
      'if (value > 0) sum = value;',
      'return (Math.min(sum, 10)) + 1;',
      'return (Math.min(sum, 10)) - 1;',
      'return (sum);',
      'return Math.max(sum, 10);',
      'return Math.min(sum + 1, 10);',
      'return Math.min(sum - 1, 10);',
      'return Math.min(sum, 100);',
      'return Math.min(sum, 1);',
    ]);
    expect(mutants.some(({ before }) => before.includes('host.log'))).toBe(false);
  });

  it('drop data: the contents of a collection, part of a copy, or an optional field', async () => {
    const mutants = await ofLedgers;
    const omissions = mutants.filter(({ operator }) => operator === 'emptied' || operator === 'left out');
    expect(omissions.map(({ after }) => after)).toEqual([
      'return { log: [...ledger.log, entry] };',
      'return { ...ledger };',
      'return { ...ledger, log: [] };',
      'return { ...ledger, log: [entry] };',
      'return { accounts, log: [] };',
      'return { accounts: new Map(), log: [], note };',
      'return new Set();',
    ]);
  });

  it('swap statements, except independent assignments', async () => {
    const mutants = await ofLedgers;
    const swaps = mutants.filter(({ operator }) => operator === 'swapped');
    expect(swaps.map(({ after }) => after)).toEqual([
      'book.isOpen = false; if (!book.isOpen) return;',
      'await save(); book.total = 0;',
    ]);
  });

  it('include those of the libraries that a reference uses', async () => {
    const lab = (await discoverLabs()).find(({ id }) => id === 'kv');
    const mutants = lab === undefined ? [] : await findMutants(readReference(lab));
    expect(mutants.some(({ file }) => file === 'server.ts')).toBe(true);
    expect(mutants.some(({ file }) => file === '@lockstep/rsm/rsm.ts')).toBe(true);
  });

  it('are sampled by their text, so a sample is repeatable and part of any larger sample', async () => {
    const mutants = await ofCounters;
    const few = sample(mutants, 5);
    expect(few).toHaveLength(5);
    expect(sample(mutants, 5)).toEqual(few);
    expect(sample(mutants, 9)).toEqual(expect.arrayContaining(few));
  });
});

describe('a hunt', () => {
  it('kills the mutants that a test catches, and reports the test and the reason', async () => {
    const outcomes = await huntOnce();
    expect(find(outcomes, 'let sum = 1;')).toMatchObject({
      fate: 'killed',
      killer: { test: 'counter/A/small', seed: '1', kind: 'safety', property: 'sums' },
    });
    expect(find(outcomes, 'if (true) sum += value;')?.killer?.test).toBe('counter/A/negative');
  });

  it('reports the survivors, and those that no run executes', async () => {
    const outcomes = await huntOnce();
    expect(find(outcomes, 'return Math.min(sum, 100);')).toMatchObject({
      fate: 'survived',
      runs: 4,
      changed: 0,
    });
    expect(find(outcomes, 'return 2;')).toMatchObject({ fate: 'unreached', runs: 0 });
  });

  it('continues after an interruption, and builds no finished mutant again', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-journal-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const journal = join(folder, 'journal.ndjson');
    const controller = new AbortController();
    const done = new Set<string>();
    const onOutcome = ({ mutant, fate }: Outcome) => {
      if (fate === 'killed' && mutant.file === 'total.ts') done.add(mutant.after);
      if (done.size === 3) controller.abort();
    };
    const first = await huntCounters(1, { journal, signal: controller.signal, onOutcome });
    expect(first.length).toBeLessThan((await ofCounters).length);

    const { sources } = await counterLab();
    const built: string[] = [];
    const bundleWith: typeof sources.bundleWith = (name, changed) => {
      built.push(...changed.values());
      return sources.bundleWith(name, changed);
    };
    const second = await huntCounters(1, { journal, sources: { ...sources, bundleWith } });
    expect(fates(second)).toEqual(fates(await huntOnce()));
    expect([...done].filter((line) => built.some((text) => text.includes(line)))).toEqual([]);
  });

  it('gives the same outcome with any number of child processes', { tags: 'full' }, async () => {
    expect(fates(await huntCounters(2))).toEqual(fates(await huntOnce()));
  });
});

describe('the list of explained mutants', () => {
  const list = (kind: string, before: string, after: string): string =>
    JSON.stringify({
      version: 'lockstep-explained-mutants/1',
      groups: [
        {
          kind,
          reason: 'Because it is so, and no other way.',
          mutants: [{ file: 'total.ts', before, after }],
        },
      ],
    });

  async function accountFor(text: string): Promise<ReturnType<typeof classifyOutcomes>> {
    return classifyOutcomes(await huntOnce(), await ofCounters, parseExplained(text, 'mutants.json'));
  }

  it('takes a survivor off the list of open ones', async () => {
    const text = list('allowed', 'return Math.min(sum, 10);', 'return Math.min(sum, 100);');
    const { explained, unexplained } = await accountFor(text);
    expect(explained.map(({ outcome }) => outcome.mutant.after)).toEqual(['return Math.min(sum, 100);']);
    expect(unexplained.length).toBeGreaterThan(0);
  });

  it('is refuted if a test catches a mutant that it calls equivalent', async () => {
    const { refuted } = await accountFor(list('equivalent', 'let sum = 0;', 'let sum = 1;'));
    expect(refuted.map(({ mutant }) => mutant.after)).toEqual(['let sum = 1;']);
  });

  it('reports entries that no longer match a mutant', async () => {
    const { stale } = await accountFor(list('allowed', 'let total = 0;', 'let total = 1;'));
    expect(stale.map(({ after }) => after)).toEqual(['let total = 1;']);
  });

  it('matches the reference in every lab that has such a list', async () => {
    for (const lab of await discoverLabs()) {
      const file = join(lab.folder, 'mutants.json');
      if (!existsSync(file)) continue;
      const groups = parseExplained(readFileSync(file, 'utf8'), file);
      const { stale } = classifyOutcomes([], await findMutants(readReference(lab)), groups);
      expect(stale, `${file} explains what is no mutant any more`).toEqual([]);
    }
  });

  it('is refused with the location of the error', () => {
    expect(() => parseExplained(list('perhaps', 'a', 'b'), 'mutants.json')).toThrow(/groups\.0\.kind/);
    expect(() => parseExplained('{', 'mutants.json')).toThrow('not JSON');
  });
});
