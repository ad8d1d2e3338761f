import type { Translation } from '@lockstep/sentences';
import type { DYNAMO_EXPLAIN as ENGLISH } from '../../../../../labs/dynamo/explain/words.ts';

/** The sentences of this lab's explainers. */
export const DYNAMO_EXPLAIN: Translation<typeof ENGLISH> = {
  'confirmed early': '{value} 的写入在 {at} 得到确认时，只有 {count} 块磁盘存有它，而法定人数是 {quorum}。',
  'restarted since': '{nodes, } 在存下它之后重启过。',
  restarted: '{node} 在 {at} 重启。',
  'received, not stored': '{node} 在 {at} 从 {from} 的 {method} 请求中收到了它，但从未存盘。',
  'returned, not stored': '{node} 在 {at} 从 {from} 对 {method} 的回复中收到了它，但既没有存盘，也没有返回。',
  'never received': '记录中没有任何消息把它带给 {node}。',
  'no calls since': '{at} 之后，{nodes, } 没有再向 {node} 发送请求。',
  replaced: '{at} 时，客户端在 {node} 上替换或删除了 {value}。',
  'never dropped': '{nodes, } 没有从磁盘上去掉 {value}。',
  'still held': '当时旧值仍在 {nodes, } 的磁盘上。',
  'not held': '当时没有任何磁盘存有旧值。',
  entry: '{node} 的磁盘条目 {key} 的内容是 {content}。',
  set: '{at} 时，{node} 把 {key} 写为 {content}。',
  deleted: '{at} 时，{node} 删除了 {key}。',
  'calls for a key': '请求开始以来，{node} 就这个键发出了这些调用：{parts; }。',
  round: '{at} 的 {method}，{outcomes, }',
  'never asked': '它没有发给 {nodes, }。',
  copies: '例如，{key} 的值 {value} 应存于 {copies} 台服务器，实际存于 {nodes, }。',
};
