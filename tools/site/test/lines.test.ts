import { CallStack, LineIndex } from '@lockstep/simulator/trace';
import { compileFunction } from 'node:vm';
import { expect, test } from 'vitest';
import { compile } from '../src/compiler/compile.ts';

const SOURCE = `interface Host { send(): void }
class Server extends Object {
  #votes = 0;
  constructor(private readonly host: Host) {
    super();
  }
  async run(): Promise<void> {
    await null;
    if (this.#votes > 0) return;
    else if (this.#ask()) return;
  }
  #ask = () => this.host.send();
}
export default (host: Host) => new Server(host).run();`;

test('code that is compiled for a browser knows its lines after an await', async () => {
  const { modules, lines = { files: [], statements: [] } } = compile(
    'mine',
    { 'a.ts': SOURCE },
    'a.ts',
    true,
  );
  const { js = '', counted } = modules['a.ts'] ?? {};
  const [stack, index] = [new CallStack(lines), new LineIndex({ ...lines, steps: [], events: [] })];
  const exports: { default?: (host: object) => Promise<void> } = {};
  compileFunction(js, ['exports', counted?.stepName ?? '', counted?.enterName ?? ''])(
    exports,
    () => 0,
    stack.enter,
  );
  const seen: unknown[] = [];
  await exports.default?.({ send: () => seen.push(stack.top?.lines().map((id) => index.nameOf(id))) });
  expect(seen).toEqual([['a.ts:12', 'a.ts:10']]);
});
