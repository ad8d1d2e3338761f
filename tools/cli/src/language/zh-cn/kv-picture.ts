import type { Translation } from '@lockstep/sentences';
import type { KV_PICTURE as ENGLISH } from '../../../../../labs/kv/picture/words.ts';

/** The texts of this lab's picture. */
export const KV_PICTURE: Translation<typeof ENGLISH> = {
  leader: '领导者',
  follower: '跟随者',
  term: '任期 {term}',
  'should be': '{key} 应为 "{value}"',
  answered: '却回答 "{value}"',
  stale: '过时的回答："{value}"',
  'other version': '版本是 {version}，应为 {implied}',
  confirmed: '已确认 {operation}',
  idle: '空闲',
  waits: '等待中，第 {tries} 次',
  'waits for several': '{count} 个请求未完成',
  applied: '索引 {index}：{operation}',
  repeated: '索引 {index}：重复的 {operation}，不能再次生效。',
  'before the crash': '索引 {index}：崩溃前已应用，仍在磁盘上',
  pending: '索引 {index}：已提议，尚未应用',
  other: '索引 {index}：不是客户端的写入',
  append: '追加“{value}”',
  appends: '{node} 向 x 追加“{value}”。',
  read: '读取',
  reads: '{node} 读取 x。',
  elected: '{node} 当选任期 {term} 的领导者。',
  'steps down': '{node} 退位。',
  logged: '{operation} 已提交，位于索引 {index}。',
  'logged again': '{operation} 的重试已提交，位于索引 {index}。',
  retries: '{node} 向 {to} 重发 {operation}。',
  returns: '{node} 的 {operation} 返回。',
  'returns a value': '{node} 读到“{value}”。',
};
