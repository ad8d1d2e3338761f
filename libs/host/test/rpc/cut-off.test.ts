import { afterEach, beforeEach, expect, it } from 'vitest';
import { codeOf, Nodes } from '../support/nodes.ts';

interface Service {
  echo<T>(args: T): T;
}

const LONG = { timeoutMs: 60_000 };
const SHORT = { timeoutMs: 50 };

let nodes: Nodes;
beforeEach(async () => {
  nodes = await Nodes.prepare(3);
});
afterEach(() => nodes.close());

it('loses all messages between nodes that are cut off from each other, until the cut ends', async () => {
  const heard: string[] = [];
  const start = async (id: string) => {
    const node = await nodes.start(id);
    node.host.serve({
      echo: (args: string) => {
        heard.push(`${id} ${args}`);
        return args;
      },
    });
    return node;
  };
  const [n1, n2, n3] = [await start('n1'), await start('n2'), await start('n3')];
  const call = (from: typeof n1, to: string, text: string, options = LONG) =>
    from.host.peer<Service>(to).echo(text, options);
  await Promise.all([call(n1, 'n2', 'before'), call(n2, 'n1', 'before')]);

  // Cutting one side is enough. Calls without a connection are lost too.
  n1.cutOff(new Set(['n2']));
  expect(await codeOf(call(n1, 'n2', 'lost', SHORT))).toBe('unavailable');
  expect(await codeOf(call(n2, 'n1', 'lost', SHORT))).toBe('unavailable');
  expect(await call(n1, 'n3', 'heard')).toBe('heard');
  n1.cutOff(new Set(['n3']));
  expect(await codeOf(call(n3, 'n1', 'lost', SHORT))).toBe('unavailable');

  n1.cutOff(new Set());
  const after = [call(n1, 'n2', 'after'), call(n1, 'n3', 'after')];
  expect(await Promise.all(after)).toEqual(['after', 'after']);
  expect(heard.filter((text) => text.endsWith('lost'))).toEqual([]);
});
