import type { GO_SHARDS as ENGLISH } from '@lockstep/go/labs/shardkv/words';
import type { Translation } from '@lockstep/sentences';

/** The sentences for failures of the sharded stores in Go. */
export const GO_SHARDS: Translation<typeof ENGLISH> = {
  'contract/GetClerk':
    '执行 Get 和 Put 之后，GetClerk(1) 返回了 false。MIT 的测试程序要用到它，请把各组的 clerk 存入 rcks。',
  'contract/Leader': '某个组的 clerk 的 Leader() 返回了 {leader}，这不是服务器的下标',
  'not implemented/handlers': '{servers、} 上的处理函数没有填写回复，与框架代码相同',
  'not implemented/groups': '各组的处理函数没有填写回复，与框架代码相同',
  'not implemented/package': '有控制器，但没有能通过编译的 shardkv 包',
  'only the owner serves/misled':
    '组 {gid} 处理了 {operation}，但这个分片属于组 {owner}。应当回复 ErrWrongGroup。',
  'snapshot kept/never': '在 {writes} 次写入期间，{node} 保存的不同快照不到两个，maxraftstate 是 {max}',
  'snapshot kept/erased': '{node} 保存了快照，随后又把它清除了。每次调用 Save 都要传入当前的快照。',
  'Put gives up/ErrMaybe':
    '{node} 上的 {operation} 返回了 ErrMaybe，但这个键的版本仍是 {found}。请向分片的新负责组重试，否则 MIT 的检查器可能判错。',
  'configurations/wrong': '{change} 之后，Query(-1) 返回了 {found}。{complaint}',
  'concurrent changes': '所有并发变更',
  'expected groups': '应当有的组是 [{gids }]，且各组的服务器要与加入时一致。',
  'expected number': '它的编号必须大于 {number}。',
  'expected owner': '分片 {shard} 必须属于组 {gid}。',
  'configurations/move undone':
    '之后对其他分片的 Move 撤销了 Move({shard}, {gid})。Query(-1) 返回了 {found}。',
  'configurations/repeated':
    '{operation} 已被另一个 clerk 撤销，但它的重试又生效了一次。Query(-1) 返回了 {found}。',
  'no owner': '分片 {shard} 不属于其中任何一个组。',
  unbalanced: '一个组有 {most} 个分片，另一个组有 {fewest} 个。两者最多只能相差一个。',
  'configurations/needless moves':
    '一次变更迁移了 {moved} 个分片，其实 {fewest} 个就够了：{before} 变成了 {after}。',
  returns: '从 {method} 返回',
  'delayed handovers': '测试延迟了组与组之间的部分 RPC。',
};
