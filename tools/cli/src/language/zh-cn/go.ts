import type { GO as ENGLISH } from '@lockstep/go/run/words';
import type { Translation } from '@lockstep/sentences';

/** The sentences for failures that only Go solutions have. */
export const GO: Translation<typeof ENGLISH> = {
  'no crash/exit': '{node} 崩溃：{error}',
  'no crash/Kill': '测试调用 Kill() 之后，{node} 崩溃：{error}',
  'no deadlock/Kill': '{node} 的 Kill() 已经阻塞了 {seconds} s',
  'shutdown/sends':
    'Kill() 之后 {seconds} s，{node} 仍在发送 {method}。MIT 的测试程序会重新连接它，所以请在循环中检查 killed()。',
  'bounded work/runaway': '服务器的工作量远远超出这个测试所需，因此测试提前结束',
  'not implemented/silent': '没有任何服务器发送过 RPC。Make 必须启动一个 goroutine，在超时后发起选举。',
  'not implemented/Start': '{node} 的 Start() 返回了索引 -1 和 true，与框架代码相同',
  'not implemented/clerk': '{node} 上的 {operation} 没有发送 RPC 就返回了，与框架代码相同',
  'progress/gave up': '一个 clerk 等待了 {seconds} s 之后，{node} 崩溃：{error}。clerk 应当一直重试。',
  'progress/healed': '分区恢复后的 {seconds} s 内，少数派一侧没有任何 clerk 得到回复',
  'progress/slow':
    '每次操作平均耗时 {ms} ms。MIT 的测试要在 120 s 内完成 800 次操作，所以上限是 {limit} ms。',
  'progress/time limit': '测试没有在 {seconds} s 内结束',
  'snapshot kept/never': '又提交了 200 条命令，{node} 仍未保存快照。',
  'unsupported call': '代码调用了 {name}，只有 MIT 的测试程序支持它。请删除这个调用。',
  'file not named':
    '代码查找过 {path}，但只有路径写在代码的字符串中，Lockstep 才会提供该文件。' +
    '请写出完整的路径，例如 os.Open("data/peers.json")。',
  'file not packed':
    '代码读取了 {path}，但 Lockstep 不提供隐藏文件和链接，而且每个文件最多 1 MiB，总共最多 4 MiB。' +
    '请把代码需要的内容放进一个较小的普通文件。',
  'file outside': '代码查找过 {path}，但它在解答的文件夹之外。请把这个文件移到包所在的文件夹。',
  'file from caller': '代码查找过 {path}，但那个源码文件夹在这里的路径不同。请使用相对于包所在文件夹的路径。',
  'not in WebAssembly':
    '代码用到了 {call}，它在 Linux 上可用，在 Lockstep 的 WebAssembly 中却不可用。请改用别的办法。',
  'other type':
    '代码检查命令或结果的类型是不是 MIT 测试所用的 {type}。Lockstep 用的是别的类型，所以请原样传递它们，不要查看其内容。',
  'disk limit': 'Lockstep 最多只能存放 {mib} MiB 的文件。请少写一些，或者删除旧文件。',
  'file limit': '在 Lockstep 中，一个作业最多只能创建 {count} 个文件。',
  doubt: 'go test 在这里未必会失败。{reason}',
  'other operations': '存储服务当时仍在回复，而 MIT 的测试所需的操作可能比我们的少。',
  'still calling': 'Raft 当时仍在发送 RPC，所以这次调用也许稍后就会返回。请不要在 Call 期间持有锁。',
  'memory limit': '在 Lockstep 中，每台服务器只有 {mib} MiB 内存。',
  'stack limit': '在 Lockstep 中，goroutine 的栈只有 256 KiB。无限递归在 go test 中同样会崩溃。',
  'late Register': '共用一个进程的服务器也共用已注册的类型。请在 init 函数中调用 Register。',
  'globals/changed':
    '一台机器修改了全局变量 {name}，另一台用到了它。' +
    '在 MIT 的测试程序中它们共用这个变量，而在这里各有一份副本。',
  'globals/environment':
    '一台机器修改了环境变量，另一台读取了它。在 MIT 的测试程序中它们共用环境变量，而在这里各有一份副本。',
  'globals/addresses':
    '多台机器把指针的地址当作值来用。' +
    '在 MIT 的测试程序中，不同对象的地址不同，而在这里每台机器有自己的内存。',
  'globals/map':
    '在 MIT 的测试程序中，各服务器共用全局 map {name}，只有两台恰好同时使用它，Go 才会崩溃。' +
    '请用全局互斥锁保护它，或者把它移到服务器的结构体中。',
  'globals/lock': '一台机器修改全局整数时，另一台正持有全局锁 {name}，而这把锁在这里不是共用的。',
  'globals/unset':
    '只有其他机器给全局变量 {name} 赋过值。在 MIT 的测试程序中它们共用这个变量，而在这里各有一份副本。',
  basics: '测试停止注入故障，检查代码在没有故障时能否工作。',
  'no deadlock/GetState': '{node} 的 GetState() 已经阻塞了 {seconds} s',
  'no deadlock/Start': '{node} 的 Start() 已经阻塞了 {seconds} s',
  'labgob/Encode': '一次 Encode 调用返回了错误：{what}。',
  'labgob/Decode': '一次 Decode 调用返回了错误：{what}。',
  'labgob/lower case': '字段 {what} 的首字母没有大写，labgob 会丢弃它。',
  'labgob/not zero': 'labgob 解码的目标 {what} 不是零值。如果发送方的字段是零值，该字段会保留旧值。',
  'labgob/kept old': '{what} 保留了旧值，因为 gob 不发送值为零的字段。请只解码到零值中。',
  'labgob/old value': '这也可能无害：{field} 在解码时保留了旧值，因为 gob 不发送值为零的字段。',
  'contract/error': '{node} 上的 {operation} 返回了错误 {error}，clerk 不能把这种错误交给调用者',
  'contract/not OK': '既没有故障，也没有别的 clerk，带着当前版本的 Put 却没有返回 OK',
  'contract/needless ErrMaybe':
    '没有故障，也没有其他 clerk，{operation} 却返回了 ErrMaybe。如果重试得到 OK，就应返回 OK。',
  'contract/ErrNoKey': '键已存在，Put 却返回了 ErrNoKey。版本不符时应返回 ErrVersion。',
  'shutdown/Submit':
    '调用 Raft 的 Kill() 之后 {seconds} s，{node} 上仍有 {calls} 个 Submit 调用在等待。请让 Raft 关闭 applyCh，并让 Submit 随之返回。',
  'speed/slowest': '有一次 Put 用了 {ms} ms。只要有一次达到 {limit} ms，MIT 的测试就会 panic。',
  'no snapshot at boot': '{node} 跳过了日志的开头，而它重启时 Persister 中没有快照。',
  'asks GetState':
    '测试只通过 GetState() 得知谁是领导者。如果这台服务器确实已经退位，请检查 GetState() 的返回值。',
  'no such key': '{operation} 返回了 ErrNoKey，这算作写入被拒绝。',
  'handler stuck': '{node} 上 {method} 的处理函数已经 {seconds} s 没有返回，所以 {caller} 仍在 Call 中等待。',
  'handler blocks': '{node} 上的一个处理函数阻塞在这里，再也没有被唤醒。',
  'Call waits':
    '每个处理函数都必须返回。与 MIT 的 labrpc 一样，只要服务器在运行且网络连通，Call 就会一直等它。',
  'speed/slow': '每次 Put 平均耗时 {ms} ms，上限是 {limit} ms。',
  'log size/large':
    '{node} 的 Raft 状态用 gob 编码至少有 {bytes} 字节，上限是 {limit}，maxraftstate 是 {max}。',
  'snapshot size/large':
    '只有一个键和一个 clerk，{node} 的快照用 gob 编码却至少有 {bytes} 字节。上限是 {limit}。',
  'snapshot size/unwanted': 'maxraftstate 是 -1，{node} 却保存了快照',
  'retry got ErrVersion': '{operation} 返回了 ErrVersion，但它的 clerk 发送过不止一次。',
  'return ErrMaybe': 'clerk 必须重试到有服务器回复为止；当且仅当重试得到 ErrVersion 时，才返回 ErrMaybe。',
  paused:
    'Lockstep 让 {node} 上的一个 goroutine 在 {place} 的 Lock 之前停顿了 {ms} ms。其间，其他 goroutine 修改了 {fields}。',
  'paused before a deadlock':
    'Lockstep 让 {node} 上的一个 goroutine 在 {place} 的 Lock 之前停顿了 {ms} ms，机器繁忙时也会这样。' +
    '其间，另一个 goroutine 开始等锁。这个间隙通常极短，所以 go test 很少暴露这种情况。',
  'called from': '{place}（由 {caller} 调用）',
  'pauses are rare':
    '去掉我们的停顿后，这次运行能通过。机器繁忙时也可能在这里停顿，但这个间隙通常只有几微秒，所以 go test 很少暴露这种情况。请检查这次 Lock 之后的代码是否假定状态没有变。',
  'both lead': '{other} 和 {node} 都成了任期 {term} 的领导者，这是你的 Raft 里的 bug。',
  won: '{node} 成为任期 {term} 的领导者。',
  'test Raft first': '请先运行 raft 实验的测试。',
  'write replaced': '{node} 回复说 {write} 成功了，却在多数派保存该条目之前丢弃了它。',
  'snapshot arrived': '{node} 收到 {from} 的快照。',
  'contract/ErrMaybe': '{node} 上的 {operation} 返回了 ErrMaybe，但随后的 Get 读到的是版本 {found}',
  'contract/no-op':
    '{node} 在索引 {index} 应用了 {command}，但测试从未把它传给 Start。MIT 的这个测试要求那里只有它自己的命令，' +
    '所以领导者不能追加空操作（no-op）。',
  'contract/Leader': 'clerk 的 Leader() 返回了 {leader}，这不是任何服务器的下标',
  restarted: '{node} 重启了。',
  spins:
    '{node} 上 {place} 处的循环一直运行，从不阻塞。这会让测试变慢。请等待 channel 或 sync.Cond，或者在不持有锁时休眠 10 ms。',
  polls:
    '{node} 在 {place} 处轮询：{time} 内在那里醒来了 {count} 次。这会让测试变慢。请等待 channel 或 sync.Cond，或者在不持有锁时休眠 10 ms。',
  blank: '{name}（{place}）还和框架代码一样是空的，而这个测试需要它。',
  'no Save': '没有任何服务器在 Persister 中保存过内容。请先写 persist() 和 readPersist()。',
  'no snapshots': '没有任何服务器在 Persister 中保存过快照，所以日志只增不减。',
  'no handover': '各组之间没有发送过任何 RPC，所以没有移交过分片。',
};
