import { expect, test } from 'vitest';
import { describeDraft } from '../src/source/drafts.ts';
import { stubsIn, isLabStarted } from '../src/source/skeleton.ts';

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
  expect(isLabStarted('kv', new Map([['src/kvraft/server.go', text]]))).toBe(isBegun);
});

const CALL = 'func (c *Clerk) ask() { c.Call("KVServer.Get") }';
const APPLY = 'func (s *KVServer) apply() { s.DoOp(1) }';
const RSM = 'package rsm\nfunc (r *RSM) Submit(op any) (rpc.Err, any) { return rpc.ErrWrongLeader, nil }';
const CONTROLLER = 'package shardctrler\nfunc (c *ShardCtrler) InitController() {\n// Later.\n}';

test.each([
  ['a handler that a clerk calls', BLANK + CALL, 'kv/B/basic', ['KVServer.Get a.go:5']],
  ['no handler that the design leaves unused', `${BLANK}func f() { c.Get("Get") }`, 'kv/B/basic', []],
  ['a method that returns nil', BLANK + APPLY, 'kv/B/basic', ['KVServer.DoOp a.go:6']],
  ['no short method that is written', BLANK.replace('nil', 's.last') + APPLY, 'kv/B/basic', []],
  ["a clerk's method", BLANK.replace('c.ask(key)', '""'), 'kv/B/basic', ['Clerk.Get a.go:9']],
  ['what the tester calls', CONTROLLER, 'shardkv/B/recovery', ['ShardCtrler.InitController a.go:2']],
  ['Submit, before any store calls it', RSM, 'kv/R/basic', ['RSM.Submit a.go:2']],
  ['no Submit that a store leaves unused', RSM, 'kv/B/basic', []],
  ["nothing of a later part's work", CONTROLLER, 'shardkv/A/join', []],
])('the blanks of a test include %s', (_, text, id, expected) => {
  const needed = stubsIn(new Map([['a.go', text]])).filter(({ tests }) => new RegExp(tests).test(id));
  expect(needed.map(({ name, place }) => `${name} ${place}`)).toEqual(expected);
});

test.each([
  ['kvsrv', 'StartKVServer(g tester.Tgid, p *raft.Persister)', true],
  ['kvraft', 'StartKVServer(me int, p *raft.Persister)', false],
  ['raft', 'Make(p *tester.Persister, c chan ApplyMsg)', true],
  ['raft', 'Make(p *tester.Persister, c chan raftapi.ApplyMsg)', false],
  ['shardctrler', 'MakeShardCtrler(c *tester.Clnt, leases bool)', true],
  ['shardctrler', 'MakeShardCtrler(c *tester.Clnt)', false],
])('tells whether a %s with %s is a draft', (name, head, isDraft) => {
  const files = new Map([['own/a.go', `package ${name}\nfunc ${head} {}`]]);
  expect(describeDraft(files, ['own']) !== undefined).toBe(isDraft);
  expect(describeDraft(files, ['other'])).toBeUndefined();
});
