import { expect, test } from 'vitest';
import { digestOf, digestOfText } from '../src/hash.ts';
import { DEPTH, MerkleTree } from '../src/merkle.ts';

/** Returns the keys that differ between two trees, and how many nodes were compared to find them. */
function compare(a: MerkleTree, b: MerkleTree): { keys: string[]; nodes: number } {
  let paths = [''];
  let nodes = 0;
  for (let level = 0; level < DEPTH; level++) {
    nodes += paths.length;
    paths = paths.flatMap((path) => a.differing(path, b.children(path)));
  }
  return { keys: paths.flatMap((path) => a.leaf(path).map(([key]) => key)), nodes };
}

test('two trees find the one differing key among thousands, and are equal once it matches', () => {
  const [a, b] = [new MerkleTree(), new MerkleTree()];
  for (let i = 0; i < 5000; i++) for (const tree of [a, b]) tree.set(`k${i}`, i + 1);
  expect(a.root).toBe(b.root);
  a.set('k77', 5);
  const { keys, nodes } = compare(a, b);
  expect(keys).toContain('k77');
  expect(keys.length).toBeLessThan(20);
  expect(nodes).toBe(DEPTH);
  b.set('k77', 5);
  expect(a.root).toBe(b.root);
  a.set('k78', undefined);
  b.set('k78', undefined);
  expect(compare(a, b)).toEqual({ keys: [], nodes: 1 });
});

test.each(['', 'cart', '\u007f', 'a\u0080', 'key/é ', '\u{1d11e}'])(
  'the digest of %j is that of its UTF-8 bytes',
  (text) => {
    expect(digestOfText(text)).toBe(digestOf(new TextEncoder().encode(text)));
  },
);
