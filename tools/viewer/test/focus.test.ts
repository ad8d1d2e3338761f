import { expect, test } from 'vitest';
import { focusOn } from '../src/page/focus.ts';
import type { Message, Run } from '../src/page/run.ts';

/** A run in which each client sends one request to the last server, in the step with the client's number. */
function runOf(clients: number, servers: number, onPath: readonly string[]): Run {
  const named = (letter: string, count: number) =>
    Array.from({ length: count }, (_, i) => `${letter}${i + 1}`);
  const nodes = [...named('c', clients), ...named('n', servers)];
  const messages = named('c', clients).map((_, from): Partial<Message> => ({
    from,
    to: nodes.length - 1,
    isReply: false,
    sentBy: from + 1,
    setOff: -1,
  }));
  const roles = named('n', servers).map((_, i) => ({ lane: clients + i }));
  return { view: { nodes, why: onPath.map((node) => ({ node })) }, lanes: nodes, messages, roles } as never;
}

test('the path shows the servers first, then only the clients and messages that are on it', () => {
  const run = runOf(10, 3, ['c7', 'n2']);
  const focus = focusOn(run, [7, -1]);
  expect(focus.nodes).toEqual(['n1', 'n2', 'n3', 'c7']);
  expect(run.messages.filter((message) => focus.shows(message))).toMatchObject([{ sentBy: 7 }]);
});

test('in a large cluster, it leaves out the other servers too', () => {
  expect(focusOn(runOf(2, 12, ['c1', 'n11']), [1]).nodes).toEqual(['n11', 'c1']);
});
