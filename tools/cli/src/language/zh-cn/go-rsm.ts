import type { RSM as ENGLISH } from '@lockstep/go/labs/kv/rsm/words';
import type { Translation } from '@lockstep/sentences';

/** The sentences for failures of `rsm` in Go. */
export const GO_RSM: Translation<typeof ENGLISH> = {
  'not implemented/package': '没有找到带 MakeRSM、RSM、StateMachine 和 Op 的 rsm 包',
  'contract/request': '{node} 传给 DoOp 的值是 {type} 类型。请传入 Submit 收到的请求。',
  'contract/result': '{node} 上的 Submit(Inc) 返回了 OK 和一个 {type} 类型的值。请返回 DoOp 的结果。',
  'contract/snapshot': '{node} 传给 Restore 的 {bytes} 字节不是 Snapshot() 返回的数据',
  'progress/gave up':
    '{node} 仍处于断网状态，它的所有 Submit 调用却在 {ms} ms 内放弃了。MIT 的测试要求它们一直等到服务器发现新任期。',
  'commitment needs a majority/DoOp': '{node} 执行了一个 Dec，但这个请求只交给过联系不上多数派的领导者',
  'commitment needs a majority/Submit':
    '{node} 上的 Submit(Dec) 返回了 OK，但这个请求从未到达多数派。只有应用的条目正是本次调用发起的条目，才能返回 OK。',
  'exactly once/counter': '{node} 的计数器到了 {counter}，但测试只发起了 {incs} 个 Inc',
  'wrong result/repeated': '{node} 上的 Submit(Inc) 返回了 {counter}，这是另一个 Inc 的结果',
  'progress/Submit': '{node} 上的 Submit(Inc) 已有 {seconds} s 没有返回',
  'progress/MakeRSM': '{node} 上的 MakeRSM 已有 {seconds} s 没有返回',
  'progress/rejected': '{seconds} s 内没有任何服务器的 Submit(Inc) 返回 OK',
  'progress/healed':
    '分区恢复 {seconds} s 后，{node} 上仍有 {calls} 个 Submit 调用在等待。服务器发现新任期后，这些调用都必须返回，即使它们的索引上没有应用任何条目。',
  'progress/counter':
    '过了 {seconds} s，{node} 的计数器仍是 {counter}，应当是 {expected}。每台服务器都必须对每个已提交的请求调用 DoOp，即使没有 Submit 在等它。',
  'progress/new term':
    '{node} 已发现新任期，但它的 Submit(Inc) 已有 {seconds} s 没有返回。此时即使不再应用任何条目，它也必须返回。',
  'progress/missed':
    '{node} 已执行这个 Inc，但 Submit 错过了它的结果。Start 一返回，Raft 就可能应用该条目。请检查 Submit 届时是否已准备好接收结果。',
  retried: '{node} 当时仍是领导者，所以这个 Inc 可能生效，它的重试也可能生效',
  submitted: '{node}：Submit({request}) 返回 {result}',
  executed: '{node}：执行 DoOp({request}) 后计数器为 {counter}',
  restored: '{node}：Restore 把计数器设为 {counter}',
};
