import type { Translation } from '@lockstep/sentences';
import type { RAFT_PICTURE as ENGLISH } from '../../../../../labs/raft/picture/words.ts';

/** The texts of this lab's picture. */
export const RAFT_PICTURE: Translation<typeof ENGLISH> = {
  follower: '跟随者',
  candidate: '候选人',
  leader: '领导者',
  term: '任期 {term}',
  'voted for': '已投票给 {candidate}',
  'vote for me': '请投我一票',
  heartbeat: '心跳',
  entries: '保存 {values、}',
  committed: '{value}（索引 {index}，任期 {term}）：已提交',
  pending: '{value}（索引 {index}，任期 {term}）：未提交',
  conflict: '{value}（索引 {index}，任期 {term}）：另一台服务器在此处应用了 {other}',
  'in a snapshot': '索引 {index}：已在快照中',
  window: '{role}，日志从索引 {first} 起显示',
  'time out': '立即超时',
  'times out': '{node} 提前超时。',
  write: '写入“{value}”',
  writes: '客户端向 {node} 写入“{value}”。',
  'is committed': '“{value}”已提交。',
  rejects: '{node} 不是领导者，拒绝了“{value}”。',
  'steps down': '{node} 退位。',
  asks: '{node} 请求投票（任期 {term}）。',
  elected: '{node} 当选任期 {term} 的领导者。',
  votes: '{node} 投票给 {candidate}（任期 {term}）。',
  forgets: '{node} 忘了自己的选票。',
  drops: '{node} 从日志中丢弃“{value}”。',
};
