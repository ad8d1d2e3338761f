import type { Translation } from '@lockstep/sentences';
import type { RESHARD as ENGLISH } from '../../../../../labs/reshard/src/words.ts';

/** The sentences for failures of a store whose controller moves the shards. */
export const RESHARD: Translation<typeof ENGLISH> = {
  'contract/configuration':
    'query() 必须返回一个配置，其中有编号、各个组，以及全部 {shards} 个分片的负责组编号',
  'contract/no method': '{factory}() 返回的对象没有 {method}() 方法',
  'contract/gave up':
    '{node} 上的 {operation} 抛出了 OutcomeUnknown，但这个键的版本仍是 {found}。请继续重试；如果分片已经迁走，就向新的负责组重试。',
  'contract/no retry':
    '{node} 上的 {operation} 没有重试过，却抛出了 OutcomeUnknown。第一次尝试收到的回复是确定的。',
  'snapshot kept/never': '在 {writes} 次写入期间，{node} 没有生成任何快照，maxLogBytes 是 {max}',
  'undone/leader': '{servers、} 中还没有一台成为领导者',
  'undone/call': '{node} 上的 {operation} 还没有返回',
  'bound/too much stored data/bytes of Raft state on disk':
    '一台服务器上的 Raft 日志占用了 {value} 字节，上限是 {limit}。',
  'bound/too many calls/calls per second by an idle server':
    '一台空闲的服务器每秒发出 {value} 次调用（不含 Raft 的调用），上限是 {limit}。',
  returns: '从 {method} 返回',
  'progress/call': '{node} 上的 {operation} 过了 {seconds} s 仍未返回',
  'progress/constructor': '启动 {node} 的函数过了 {seconds} s 仍未返回',
  'leader election/none': '{seconds} s 内，{servers、} 中没有一台成为领导者',
  'only the owner serves/down':
    '在配置 {number} 中，{operation} 要由组 {gid} 处理。该组已全部停机，调用却返回了。',
  'snapshot size/moved shards': '组 {gid} 的一半数据已经迁出，但它的快照大小仍是原来的 {percent}%',
  'snapshot size/moved shard':
    '分片 {shard} 已带着 {bytes} 字节的数据迁走，但组 {gid} 没有删除它。该组的快照在迁移前是 {before} 字节，现在是 {after} 字节。',
  'speed/Get': '在没有迁移的分片上，一次 Get 平均用了 {ms} ms，上限是 {limit} ms。',
  'configurations/none': '第一个配置已经存好，{operation} 却没有返回任何配置',
  'configurations/number': '{operation} 返回了 {found}，而不是先前的查询已经返回过的配置 {number}。',
  'configurations/two contents':
    '{operation} 返回了 {found}，但先前的 {query} 返回的是 {earlier}。同一个编号必须始终对应同一个配置。',
  'configurations/unexpected': '{method} 返回之后，{query}() 返回了 {found}。应为：{expected / }。',
  'configurations/too early': '组 {gid} 还在停机，{operation} 就返回了。它必须一直重试到分片迁移完毕。',
  destroyed: '组 {gid} 已经离开。测试关闭它，并清空它的磁盘。',
  delayed: '测试延迟了 {node} 这次变更的第 {number} 次调用（发给 {to} 的 {method}）及其后的所有调用。',
  'delayed move': '测试延迟了 {node} 发出的 {method} 及其后的所有调用。',
  resumes: '{node} 被延迟的调用现在发出。',
};
