import type { Translation } from '@lockstep/sentences';
import type { DYNAMO_EXPLAIN as ENGLISH } from '../../../../../labs/dynamo/explain/words.ts';

/** The sentences of this lab's explainers. */
export const DYNAMO_EXPLAIN: Translation<typeof ENGLISH> = {
  'lost/confirmed early': '{value} 的写入得到确认时，只有 {count} 块磁盘存有它，而法定人数是 {quorum}。',
  'lost/dropped': '{node} 存下过 {value}，后来却把它从磁盘上去掉了。',
  'lost/received': '{node} 从 {from} 收到了 {value}，但从未存盘。',
  'lost/returned': '{node} 在 {from} 的回复中收到了 {value}，但既没有存盘，也没有返回。',
  'lost/never sent': '{value} 在 {nodes, } 的磁盘上，但没有任何消息把它带给 {node}。',
  'lost/same dot': '{node} 保存 {value} 时，使用了与之前的 {other} 相同的点。',
  'lost/unwritten': '{value} 的写入已得到确认，但没有任何一次写盘包含这个值。',
  'lost/crashed': '{node} 在 {value} 落盘之前崩溃，此后再也没有收到这个值。',
  numbered: '{node} 写入了版本 {content}。',
  'sent early': '{value} 尚未落盘，{node} 就把它发给了对端。',
  confirmed: '客户端得知 {value} 已写入成功。',
  got: '{node} 从 {from} 的 {method} 消息中收到了 {value}。',
  booted: '{node} 重启。',
  'no calls since': '{at} 之后，{nodes, } 没有再向 {node} 发送请求。',
  'quorum/write': '{node} 收到 {nodes, } 的回复后，确认了 {value} 的写入。',
  'quorum/write alone': '{node} 确认 {value} 的写入时，带有这个值的请求都还没有得到回复。',
  'quorum/read': '{node} 收到 {nodes, } 的回复后，返回了 {key} 的读取结果。',
  'quorum/read alone': '{node} 返回 {key} 的读取结果时，带有这个键的请求都还没有得到回复。',
  'stale/back': '客户端替换或删除 {value} 之后，{node} 仍然存下了它。',
  'was replaced': '客户端在 {node} 上替换或删除了 {value}。',
  'never dropped': '{nodes, } 没有从磁盘上去掉 {value}。',
  entry: '{node} 的磁盘条目 {key} 的内容是 {content}。',
  wrote: '{node} 把 {key} 写为 {content}。',
  erased: '{node} 删除了 {key}。',
  'erased early': '{node} 删除 {key} 时，{value} 仍在 {nodes, } 的磁盘上。',
  copies: '例如，{key} 的值 {value} 应存于 {copies} 台服务器，实际存于 {nodes, }。',
  'not asked': '{node} 没有就这个键向 {nodes, } 发送任何请求。',
  'no disk': '没有任何服务器写过磁盘。',
};
