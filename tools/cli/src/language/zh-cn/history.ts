import type { HISTORY as ENGLISH } from '@lockstep/linearizability';
import type { Translation } from '@lockstep/sentences';

/** The sentences about operations and their order. */
export const HISTORY: Translation<typeof ENGLISH> = {
  'with a version': '{operation} 得到版本 {version} 的 {value}',
  'made a version': '{operation} 产生版本 {version}',
  'by a client': '{operation}（客户端 {client}）',
  'by a client, in time': '{operation}（客户端 {client}，{span}）',
  span: '{from} 到 {to} ms',
  'at once': '{at} ms',
  unanswered: '从 {from} ms 起，没有回复',
  list: '{first、}、{last}',
  more: '另外 {count} 个',
  'all of that': '{sentence}以上都发生在 {from} 到 {to} ms。',
  'no culprit': '问题不是由某一个操作单独造成的。',
  alone: '{operation}：无论怎样排列各个操作，都得不到这个结果。',
  'never written': '{operation}，但没有任何操作写入过 {value}，而初始值是 {initial}。',
  'never added': '{operation}，但没有任何操作加入过 {value}。',
  contradiction: '{operation}，但 {facts}；其他操作都无法解释这一点。',
  'returned before it': '{operation}在它开始之前已经返回',
  'returned before another': '{operation}在 {other}开始之前已经返回',
  'began after it': '{operation}在它返回之后才开始',
  'never returned': '{operation}一直没有返回',
  'at the same time': '{operation}和它同时进行',
  'more are involved': '还涉及另外 {count} 个操作',
  'stale read': '{operation}是过期读：它没有看到 {other}，而后者在它开始之前已经返回。',
  'older read': '{operation}是过期读：它看到的状态比 {other}更旧，而后者在它开始之前已经返回。',
  'stale update': '{operation}依据的是过期的状态：它只能排在 {other}之前，而后者在它开始之前已经返回。',
  'two holders': '{operation}拿到了锁，而 {other}仍持有这把锁。',
  'not locked': '{operation}释放了一把无人持有的锁：{other}已经释放过它。',
  'refused though free': '{operation}被拒绝，但在 {other}之后，这把锁一直是空闲的。',
  'same token': '{operation}和 {other}拿到了同一个令牌。',
  'token out of order': '{operation}拿到的令牌不连续：上一个令牌由 {other}取得。',
  'lease lost': '{operation}成功了，但这份租约在 {other}时就已结束。',
  'dequeued twice': '{operation}和 {other}取出了同一个值。',
  'value skipped': '{operation}跳过了 {other}放入的值，而这个值还在队列里。',
  'first without order':
    '最先返回的 {count} 个操作是线性一致的，但 {operation}返回之后，就不存在合法的执行顺序了。{changes}',
  'without order': '到 {operation}返回时，这些操作已经不存在合法的执行顺序。{changes}',
  'last change': '该操作开始前，最后完成的写入是 {operation}。',
  'changes under way': '与它并发的写入：{operations、}。',
  'shortfall of a write':
    '有一次写入产生了 {key} 的版本 {version}，但在它开始之前，这个键已经完成了{writes}。这次写入是 {witness}。它的前一次写入是 {last}。',
  shortfall:
    '有一个操作读到 {key} 的版本是 {version}，但在该操作开始之前，这个键已经完成了{writes}。这个操作是 {witness}。最后一次写入是 {last}。',
  'false condition':
    '有一次写入要求 {key} 的版本是 {required}，它自己的结果却表明当时的版本是 {found}，但写入仍然成功了。这个操作是 {operation}。',
  'outdated condition':
    '有一次写入要求 {key} 的版本是 {required}，而这个键早已达到版本 {count}，但写入仍然成功了。这个操作是 {operation}。此前最后一次写入是 {last}。',
  'true condition':
    '有一次写入被拒绝了，但它自己的结果表明所有条件都成立：{key} 的版本正是所要求的 {required}。这个操作是 {operation}。',
  'torn read':
    '有一次读取只看到了某个事务的一部分：它读到了 {one} 的新值，却读到了 {other} 的旧值。这次读取是 {witness}。这个事务是 {write}。',
  'missed a transaction':
    '{sentence}那次写入是一个事务，可见要么提交始终没有在这个键上生效，要么这次操作没有等待提交。',
  skew: [
    '有一个事务读取了 {one} 和 {other}，但读到的两个值从未同时存在过。这个事务是 {witness}。它看到了 {write}，',
    '却漏掉了在那次写入开始之前就已返回的 {next}。可见 {one} 在事务执行期间被修改了。',
  ],
  surplus:
    '有一个操作看到 {key} 的版本是 {version}，但此前客户端只发起过{writes}。这个操作是 {witness}。可见{excess}',
  'surplus, or refused':
    '有一个操作看到 {key} 的版本是 {version}，但不算被拒绝的写入，此前客户端只发起过{writes}。这个操作是 {witness}。可见{excess}',
  'rejected, but seen':
    '有一个操作读到了某次被拒绝的写入的值。这个操作是 {witness}。被拒绝的写入是 {write}。',
  truncated:
    '一次读取得到了 {key} 的版本 {version}，但值的末尾缺失了：长度是 {count}，而不是 {total}。这次读取是 {witness}。对应的写入是 {write}。',
  'same version':
    '对 {key} 的两次写入都返回了版本 {version}，但每次写入都应产生新的版本。这两次写入是 {first}和 {second}。',
  'one write': ' 1 次写入',
  writes: ' {count} 次写入',
  'it twice': '那次写入生效了两次或得到了错误的版本{doubt}。这次写入是 {writes}。',
  'it more often': '那次写入生效了不止一次或得到了错误的版本{doubt}。这次写入是 {writes}。',
  'one twice': '有一次写入生效了两次或得到了错误的版本{doubt}。{writes}。',
  'one more often': '至少有一次写入多次生效或得到了错误的版本{doubt}。{writes}。',
  'or a refused one': '，或者有一次被拒绝的写入还是生效了',
  'the writes': '这些写入是 {writes}',
  'the last writes': '其中最后 {count} 次是 {writes}',
};
