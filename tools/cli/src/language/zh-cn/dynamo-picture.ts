import type { Translation } from '@lockstep/sentences';
import type { DYNAMO_PICTURE as ENGLISH } from '../../../../../labs/dynamo/picture/words.ts';

/** The texts of this lab's picture. */
export const DYNAMO_PICTURE: Translation<typeof ENGLISH> = {
  key: '键 "{key}"',
  nothing: '0 个版本',
  one: '1 个版本',
  siblings: '{count} 个并发版本',
  empty: '空',
  current: '{id}：尚未被任何写入取代',
  replaced: '{id}：已被之后的写入取代',
  read: '{held}，最近读到：{values}',
  'last read': '读到：{values}',
  versions: '{values、}',
  insert: '加入了 {item}',
  erase: '移除了 {item}',
  'put in': '+ {item}',
  'take out': '− {item}',
  adds: '{node} 的客户端把 {item} 加入购物车。',
  removes: '{node} 的客户端把 {item} 移出购物车。',
  'read it': '读取',
  reads: '{node} 的客户端读取购物车。',
  stores: '{node} 保存了 [{value}]。',
  'has siblings': '{node} 现在有 {count} 个并发版本。',
  gets: '{node} 返回 {values、}。',
  version: '[{value}]',
  back: '客户端移除过的 {item} 又出现了。',
  replicas: '所有副本',
  check: '恢复并比较',
  checks: '所有故障结束。静置五秒后，各副本必须一致。',
};
