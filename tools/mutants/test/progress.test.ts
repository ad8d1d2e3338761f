import { setImmediate as nextTurn } from 'node:timers/promises';
import { compileFunction } from 'node:vm';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { findMutants, type Mutant } from '../src/index.ts';
import { applyEdit } from '../src/mutant.ts';
import { PROGRESS } from '../src/progress.ts';
import type { Courier } from './fixtures/ledger/courier.ts';
import { ledgerSources } from './lab.ts';

const sources = ledgerSources('courier.ts');
const text = sources.files.get('courier.ts') ?? '';
const mutants = findMutants(sources);

const made = async (name: string) => (await mutants).filter(({ operator }) => operator === name);
const texts = async (name: string) => (await made(name)).map(({ after }) => after);

/** Runs a mutant, makes these calls while its loop waits, and returns what has been delivered after each. */
async function deliveries(
  mutant: Mutant | undefined,
  ...calls: ((courier: Courier) => void)[]
): Promise<number[]> {
  const compilerOptions = { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ESNext };
  const { outputText } = ts.transpileModule(mutant ? applyEdit(text, mutant.edit) : text, {
    compilerOptions,
  });
  const exported = {} as { Courier: new () => Courier };
  Reflect.apply(compileFunction(outputText, ['exports', 'require']), undefined, [
    exported,
    process.getBuiltinModule,
  ]);
  const courier = new exported.Courier();
  void courier.deliver();
  const counts: number[] = [];
  for (const call of calls) {
    call(courier);
    await nextTurn();
    counts.push(courier.delivered.length);
  }
  return counts;
}

const post = (courier: Courier) => courier.post('a');
const forward = (courier: Courier) => courier.forward('b');

it('drops a wake-up for one caller, in a callback, or while the loop is busy', async () => {
  const copy = 'void /* without this.#ring */ ((letter: string) => { this.letters.push(letter); ; })';
  expect(await texts('dropped wake-up')).toEqual([
    `${copy}(letter);`,
    `${copy}(\`forwarded \${letter}\`);`,
    "do await once(this.events, 'letter'); while (this.letters.length === 0);",
    'void save().then(() => undefined);',
  ]);
});

it("keeps the caller's work, so that the next request hides the dropped wake-up", async () => {
  const [, mutant] = await made('dropped wake-up');
  expect(await deliveries(undefined, post, forward, post)).toEqual([1, 2, 3]);
  expect(await deliveries(mutant, post, forward, post)).toEqual([1, 1, 3]);
});

it('makes a retry wait, unless its function must return a result', async () => {
  expect(await texts('retry waits')).toEqual([
    'if (this.letters.length > 0) { this.delivered.push(...this.letters.splice(0, 1)); await this.#rung(); }',
    'await this.clock.sleep(10); break;',
  ]);
  const [mutant] = await made('retry waits');
  expect(await deliveries(mutant, (courier) => (post(courier), post(courier)), post)).toEqual([1, 2]);
});

it("doesn't set a timer again, and copies no function into a place where its names mean something else", async () => {
  const copy = 'void /* without this.alarm = this.clock.after */ (() => { this.alarm?.cancel(); ; })();';
  expect(await texts('timer not set')).toEqual([
    'if (this.letters.length === 0) break;',
    'this.rounds += 2; break;',
    'setTimeout(() => this.rounds++, 100);',
    copy,
    copy,
  ]);
});

it('makes the same changes in code without semicolons', async () => {
  const bare = text.replaceAll(/;$/gm, '');
  const isProgress = ({ operator }: Mutant) => operator in PROGRESS;
  const found = (await findMutants({ ...sources, files: new Map([['courier.ts', bare]]) })).filter(
    isProgress,
  );
  const compiled = (source: string, { edit }: Mutant) =>
    ts.transpile(applyEdit(source, edit)).replaceAll(/\s/g, '');
  expect(found.map((one) => compiled(bare, one))).toEqual(
    (await mutants).filter(isProgress).map((one) => compiled(text, one)),
  );
});
