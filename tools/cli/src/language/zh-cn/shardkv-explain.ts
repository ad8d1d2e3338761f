import type { Translation } from '@lockstep/sentences';
import type { SHARDKV_EXPLAIN as ENGLISH } from '../../../../../labs/shardkv/explain/words.ts';

/** The sentences of this lab's explainers. */
export const SHARDKV_EXPLAIN: Translation<typeof ENGLISH> = {
  group: '组 {id}',
  'no group': '无人负责',
  skipped: '组 {id} 的日志在索引 {index} 处有配置 {number}，但在它之前没有配置 {previous}。',
  'same as': '，与索引 {index} 相同',
  'with the value': '，含有缺失的值',
  'without the value': '，不含缺失的值',
  'owners of a key': '{key} 属于分片 {shard}，其归属依次为：{parts, }。',
  'owner since': '{owner}（配置 {number}）',
  'no calls between groups': '{at} 以来，各组之间没有任何调用。',
  'served a moved shard':
    '配置 {number} 已把 {key} 所在的分片分配给{owner}，组 {id} 的 {node} 却仍处理了这个键。',
  'value left behind': '组 {id} 处理了分片 {shard} 的请求，但 {write} 从未随该分片进入它的日志。',
  'session left behind': '分片 {shard} 到达组 {id} 时不带该 clerk 的 id，之后 {write} 又被执行了一次。',
  'old configuration':
    '{node} 最后从控制器得到的是配置 {number}，但配置 {latest} 已把分片 {shard} 放在别处。',
  'group behind': '对 {key} 的操作需要配置 {needed}，但组 {id} 只到达了配置 {number}。',
  'group behind a move':
    '对 {key} 的操作需要配置 {needed}，但组 {id} 仍停在配置 {number}，该配置把分片 {shard} 从组 {from} 移到组 {to}。',
  'no recorded calls between groups': '记录中最后一次组间调用发生在 {at}。',
  'went back': '组 {id} 的日志在配置 {next} 之后，又在索引 {index} 处出现了配置 {number}。',
  logged: '组 {id} 应用了索引 {index}：{what}。',
  'assigns shard': '配置 {number}，它把分片 {shard} 分配给{owner}',
  command: '{command}{notes}',
  'request arrived': '对 {key} 的请求到达 {node}。',
  'shard arrived': '组 {id} 应用了索引 {index}：分片 {shard}，其中有 {write}。',
  'arrived without': '{node} 记录了一个关于分片 {shard} 的条目，其中没有 {write}。',
  aborted: '{key} 上的最后一个操作 {operation} 中止了。',
  'last configuration': '组 {id} 应用了它的最后一个配置：{number}。',
  'new leader': '{node} 成为组 {id} 在任期 {term} 的领导者。',
  'configuration changed': '{node} 首次返回配置 {number} 之后，该配置的内容变了。',
  'servers differ': '{node} 和 {other} 返回的配置 {number} 内容不同。',
  'two senders': '{node} 的配置 {number} 无法由另一台服务器 {other} 的配置 {previous} 得出。',
  'change logged': '控制器应用了索引 {index}：{command}。',
  committed: '{key} 上的最后一个操作 {operation} 提交了。',
  'no handover': '各组之间没有发送过任何消息，所以没有移交过分片。',
};
