/* Bugs and harmless habits for the example's MapReduce. All are compiled in once, and a variable picks some. */
import { discoverLabs, runJob, type Bundle, type Row } from '@lockstep/test-harness/runner';
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { go } from '../src/index.ts';
import { planted, type Edit } from './example.ts';

const [WORKER, COORDINATOR] = ['mr/worker.go', 'mr/coordinator.go'];
const before = (file: string, line: string, code: Readonly<Record<string, string>>): Edit => [
  line,
  [...Object.entries(code).map(([name, body]) => `if has("${name}") { ${body} }`), line].join('\n'),
  file,
];

const EDITS: readonly Edit[] = [
  ['', 'package mr\nimport ("os"; "strings")\nvar old Task\n', 'mr/has.go'],
  [
    'var old',
    'func has(name string) bool { return strings.Contains(os.Getenv("HAS"), name) }\nvar old',
    'mr/has.go',
  ],
  [
    'func must[',
    `func deep(depth int, f *os.File) {
      data, back := [300]byte{byte(depth)}, [300]byte{}
      f.Close(); f = must(os.Create(f.Name())); go runtime.GC(); f.Write(data[:])
      if f.ReadAt(back[:], 0); back != data { panic("wrote other bytes") }
      if depth > 0 { deep(depth-1, f) }
    }
    func must[`,
    WORKER,
  ],
  ['"os"', '"os"; "runtime"', WORKER],
  before(WORKER, 'coordinator := must(', {
    skeleton: 'return',
    'full disk': 'f := must(os.Create("log")); for b := make([]byte, 1<<20); ; { f.Write(b) }',
    flood: 'for { must(os.CreateTemp("", "x")).Close() }',
    // Only our own hosts and passwd are there.
    'looks around': `if len(must(os.ReadDir("/etc"))) != 2 { return }`,
    'writes from its stack': `deep(40, must(os.Create(fmt.Sprint(os.Getpid()))))`,
    'never exits': 'defer time.Sleep(time.Hour)',
  }),
  before(WORKER, 'if coordinator.Call(', { 'reused reply': 'task = old' }),
  before(WORKER, 'switch task.Kind', {
    'reused reply': 'old = task',
    'no pause': 'if task.Kind == "wait" { continue }',
    'leaves early': 'if task.Kind == "wait" && old.Kind == "reduce" { return }; old = task',
  }),
  before(WORKER, 'for i := range task.Maps', { 'ten maps at most': 'task.Maps = min(task.Maps, 10)' }),
  before(WORKER, 'var output []byte', { 'removes input': 'os.Remove(intermediate(0, task.Number))' }),
  before(WORKER, 'for i, bucket := range', { 'drops a bucket': 'if task.Number == 3 { buckets[1] = nil }' }),
  before(WORKER, 'check(os.WriteFile(draft', {
    'in place': 'check(os.WriteFile(name, data, 0o644)); return',
    'removes first': 'os.Remove(name)',
    'renames first': 'f := must(os.Create(draft)); check(os.Rename(draft, name)); f.Write(data); return',
    'shared draft': 'draft = "draft-" + name',
    'draft as output': 'draft = name + draft',
    appends:
      "if name[3] == 'o' { must(os.OpenFile(name, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)).Write(data); return }",
  }),
  before(COORDINATOR, 'if !t.isFinished', { serial: 'if i > 0 && !c.tasks[i-1].isFinished { break }' }),
  before(COORDINATOR, '*task = Task{', {
    'no timeout': 'c.tasks[i].leasedUntil = time.Now().Add(time.Hour)',
    'forgets the last': 'if i == c.reduces-1 { c.tasks[i].leasedUntil = time.Now().Add(time.Hour) }',
    impatient: 'c.tasks[i].leasedUntil = time.Now().Add(time.Second)',
  }),
  before(COORDINATOR, 'if task.Kind != c.phase', {
    'any phase': 'if c.phase == "reduce" { task.Kind = c.phase }',
    'counts twice': 'if task.Kind == c.phase { c.tasks[task.Number].isFinished = false }',
    deadlock: 'if time.Now().After(c.tasks[task.Number].leasedUntil) { c.mu.Lock() }',
    panics: 'c.tasks[task.Number+1].isFinished = false',
  }),
  before(COORDINATOR, 'return c.phase == "exit"', { 'never done': 'return false' }),
];

let built: Promise<Bundle> | undefined;

async function build(): Promise<Bundle> {
  const outcome = await go.build(await planted(EDITS), { id: 'mapreduce' }, { env: ['HAS=?'] });
  assert(outcome.ok, JSON.stringify(outcome));
  return outcome.bundle;
}

/** Returns the place of a piece of the edited code, as a report shows it. */
export async function lineWith(piece: string): Promise<string> {
  const { files } = await planted(EDITS);
  const [path, text = ''] =
    [...files].find(([name, code]) => name.startsWith('mr/') && code.includes(piece)) ?? [];
  return `${path}:${text.slice(0, text.indexOf(piece)).split('\n').length}`;
}

/** Runs tests with seed 1 on the example, with the named bugs. */
export async function rowsWith(
  bugs: string,
  tests: readonly string[],
  { year = '2025', record = false } = {},
): Promise<readonly Row[]> {
  const [bundle, labs] = [await (built ??= build()), await discoverLabs('mapreduce')];
  const lab = labs.find(({ id }) => id === 'mapreduce');
  assert(lab !== undefined);
  const js = bundle.js.replace('HAS=?', `HAS=${bugs}`).replace('"2025"', `"${year}"`);
  const { rows, internalError } = await runJob(
    {
      lab: { ...lab, dialect: { id: 'go', edition: year, compiler: '' } },
      implementation: { ...bundle, js, hash: createHash('sha256').update(js).digest('hex') },
      layers: {},
      runs: tests.map((test) => ({ test: `mapreduce/${test}`, seed: '1' })),
      record,
      inspect: record,
      recordLines: record,
    },
    () => undefined,
  );
  assert.equal(internalError, undefined);
  return rows;
}
