import { expect, test } from 'vitest';
import { hasBegun } from '../src/source/skeleton.ts';

const BLANK = `package kvraft
type Op struct {
  // Add a field or two here.
}
func (s *KVServer) Get(in *GetArgs, out *GetReply) {}
func (s *KVServer) DoOp(op interface{}) interface{} {
  return nil
}
func (c *Clerk) Get(key string) string { return c.ask(key) }
`;

test.each([
  ['is untouched', BLANK, false],
  ['has only other line ends', BLANK.replaceAll('\n', '\r\n'), false],
  ['returns only a constant', BLANK.replace('return nil', 'return rpc.OK'), false],
  ['has a filled struct', BLANK.replace('// Add', 'Key, Value string //'), true],
  ['has a filled function', BLANK.replace('return nil', 'return s.apply(op)'), true],
  ['has another kind of type', BLANK.replace(/struct {[^}]*}/, 'Command'), true],
  ['was rewritten with other names', 'package kvraft\nfunc (s *Store) Command() {}', true],
  ['belongs to another lab', 'package raft', false],
])('tells whether a store that %s is begun', (_, text, isBegun) => {
  expect(hasBegun('kv', new Map([['src/kvraft/server.go', text]]))).toBe(isBegun);
});
