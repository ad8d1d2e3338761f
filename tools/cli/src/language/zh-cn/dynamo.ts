import type { Translation } from '@lockstep/linearizability';
import type { DYNAMO as ENGLISH } from '../../../../../labs/dynamo/src/words.ts';

/** The dynamo lab's sentences about a run. */
export const DYNAMO: Translation<typeof ENGLISH> = {
  'integrity/foreign': '{node} 读 {key} 返回了 "{value}"，但没有客户端往这个键写过该值。',
  'causality/twice': '{node} 读 {key} 时把 {value} 返回了两次。一次写入只产生一个版本。',
  'causality/seen':
    '{node} 读 {key} 同时返回了 {replaced} 和 {value}。写 {value} 的客户端读到过 {replaced}，所以这次写入应当取代它。',
  'size of metadata/context':
    '{node} 为 {key} 返回的 context 有 {bytes} 字节。共 {servers} 台服务器，上限是每台 {enough} 字节。',
  'no resurrection/removed': '{node} 读 {key} 返回了 {value}，但客户端已经读到并删除了这个值。',
  'no resurrection/replaced':
    '{node} 读 {key} 返回了 {value}，但客户端已经读到这个值，并用 {successor} 取代了它。',
  'durability/lost': '{node} 上的 {key} 缺少 {value}。这次写入已经确认，读到过它的客户端也都没有取代它。',
  'convergence/differs': '{node} 读 {key} 返回 {given}，{other} 却返回 {before}。此时各副本应当已经一致。',
  'counter/wrong': '{node}：计数器 {key} 的值是 {count}，但各次增量之和是 {expected}。',
  'told of the change': [
    '测试只把成员变更通知了 {node}，它必须转告其他服务器。服务器对成员的看法不一致时，会不停地互相发送键。',
    '看法一致后，只有换了归属的键才可以迁移。',
  ],
  range: '{least} 到 {most}',
  'set/lacking': '{node}：集合 {key} 缺少 "{member}"，而它是在最后一次删除之后插入的。',
  'set/foreign': '{node}：集合 {key} 包含 "{member}"。它要么从未插入，要么已被知道全部插入操作的服务器删除。',
  'register/empty': '{node}：寄存器 {key} 是空的，但客户端给它赋过值。',
  'register/foreign': '{node}：寄存器 {key} 的值是 "{value}"，但没有客户端赋过这个值。',
  'register/replaced': '{node}：寄存器 {key} 的值是 "{value}"，但一台已知该值的服务器后来赋了新值。',
  'set/unseen':
    '{node}：集合 {key} 缺少 "{member}"。它是在 {other} 上插入的，而删除过它的服务器都不可能知道这次插入。',
  'quorum/write':
    '{node} 过早确认了对 {key} 的写入。法定人数是 {quorum}，但 {node} 最多只能知道有 {count} 台已将它落盘。',
  'quorum/replies':
    '{node} 过早回复了对 {key} 的请求。法定人数是 {quorum}，但包括 {node} 自己在内，只有 {count} 台作出了响应。',
  'integrity/equal values':
    '{node} 读 {key} 返回了 {given}，而不是 {expected}。每次写入都产生自己的版本，即使值为空或与其他值相同。',
  'availability/still waiting':
    '{node} 连得上的服务器已重新达到法定人数，但它没有在 {limit} ms 内回复等待中的请求。',
  'boot/late': '最后一次故障已过去 {waited} ms，仍有服务器没有启动完毕。',
  'availability/no answer': '{node} 能连上足够多的服务器，却没有在 {limit} ms 内响应 {what}。',
  lacks: 'dynamo.ts 的工厂函数返回的对象没有 {method}() 方法',
  after: '{operation}，此前读到 {seen}',
  confirmed: '{operation}：已确认',
  nothing: '无',
};
