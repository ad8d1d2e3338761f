import type { Translation } from '@lockstep/sentences';
import type { MAPREDUCE as ENGLISH } from '../../../../../labs/mapreduce/src/words.ts';

/** The mapreduce lab's sentences about a run. */
export const MAPREDUCE: Translation<typeof ENGLISH> = {
  'atomic commit/append': '{first} 已经提交了 {path}，{node} 又往里写入',
  'atomic commit/remove': '{first} 已经提交了 {path}，{node} 却删除了该文件',
  'atomic commit/rename': '{first} 已经提交了 {path}，{node} 却替换了该文件',
  'atomic commit/half': '{node} 直接写入 {path}，其他机器可能读到不完整的输出。应当先写临时文件，再重命名。',
  'atomic commit/foreign': '{node} 删除了不属于本作业的文件 {path}',
  'completion/early exit': [
    '{node} 报告自己已结束，但协调者的 progress() 还没有报告作业结束。',
    '即使没有任务或者调用失败，worker 也只能在作业结束之后退出。',
  ],
  'completion/untold': '{node} 报告自己已结束，但它在作业结束前就已断网，不可能收到作业结束的通知',
  'completion/output missing': '协调者报告作业成功，但 {path} 不存在。{why}',
  'empty output': '这个任务没有内容可写，但仍然必须提交一个空文件。',
  'completion/too early': '协调者认为 {done} 个 reduce 任务已完成，但只提交了 {count} 个输出',
  'contract/progress': '协调者的 progress() 不对：{what}',
  'too many done': '{phase}.done 是 {done}，但 {phase}.total 只有 {total}',
  'too many backups': '{phase} 阶段的备份任务数大于总执行次数',
  'too much input': '已处理的输入量超过了输入总量',
  'other input': 'map 任务的进度是 {done}/{total}，输入字节的进度却是 {bytes}/{all}，两者对不上',
  'no reason': '作业失败了，却没有给出原因',
  'too many running': '有 {running} 个 {phase} 任务在运行，但总共只有 {total} 个',
  'done unbegun': '完成的 {phase} 任务有 {done} 个，比启动过的还多',
  'forgotten attempts': '执行次数或备份任务数变少了',
  undone: '已完成的 reduce 任务从 {before} 个减少到 {done} 个，但已提交的输出不会撤销',
  'changed its end': '作业的状态从 {before} 变成了 {state}',
  'reduce tasks missing':
    '作业已成功，所以 reduce.done 和 reduce.total 都应为 {expected}，实际却是 {done} 和 {total}',
  'map tasks missing': '报告中有 {total} 个 map 任务，但输入有 {expected} 个分片',
  'no map tasks':
    '作业成功时只有 {total} 个 map 任务，但输入有 {expected} 个分片。取得所有输入的大小之前，不要分配任务。',
  'counters/other': '计数器 "{name}" 是 {count}，顺序执行的结果却是 {expected}',
  'output/foreign': '{path} 不是这个作业的输出',
  'output/wrong line': '{path} 的第 {number} 行是 {given}，顺序执行的结果却是 {wanted}',
  'output/wrong file': '{path} 中的行 {line} 应该在 {home} 中',
  'output/mixed': '{file} 的第 {record} 条记录执行过两次 map，{path} 混用了两次的结果',
  'output/lacks': '{path} 应有 {total} 行，缺少 {count} 行，其中包括 {line}',
  'whole records/foreign': '对 {path} 调用了 map，但它不是作业的输入',
  'whole records/no line': '{node} 用 {line} 调用了 map，但它不是 {path} 中的一行',
  held: [
    '在 {node} 上，map 连续产生了 {pairs} 个键值对（最后一个来自 {path}），其间没有写过 deps.local（此前写过 {writes} 次）。',
    '缓冲区一达到 deps.memoryBytes（这里是 {memoryBytes}）就应该写盘。',
  ],
  'job failure/no input': '有输入文件不存在，所以作业必须失败，但它的状态是“{state}”。',
  'job failure/unsaid':
    '应用程序每次执行都抛出异常，作业应当失败并说明原因。实际状态是 "{state}"，原因是 "{failure}"。',
  'job completion/failed': '协调者报告作业失败（{failure}），但这个作业应当成功。',
  'job completion/late': '过了 {waited} ms，作业仍未结束。{progress}',
  'job completion/too many attempts':
    '各任务一共尝试了 {attempts} 次，作业仍未结束，测试不再等待。{progress}',
  'job completion/never': '等待了 {waited} ms 仍未出现：{what}。{progress}',
  'job completion/idle task withheld':
    'n3 已启动 {waited} ms，仍没有领到任务，而有一个 map 任务无人执行。只有 n2 在忙，progress() 报告 map.running = {running}。不能给重复的请求分配任务。',
  'job completion/no task after a restart':
    'n1 在 {waited} ms 前重启，此后没有开始任何任务。新一次启动的请求不是上次启动的重复消息。',
  'job completion/lines': '过了 {waited} ms，in/0 共 {total} 行，只对其中 {count} 行调用了 map',
  'worker exit/late': '作业已结束 {waited} ms，这些 worker 还没有退出：{workers、}。',
  'undone/boot': '协调者仍未启动完成',
  'undone/job': '作业仍未结束：{phases；}',
  'undone/success': '所有输出都已提交，协调者却还没有报告成功：{phases；}',
  'undone/exit': '作业已经成功，{node} 却还没有退出',
  'undone/exit after failure': '作业已经失败，{node} 却还没有退出',
  'undone/workers': 'progress() 仍报告 workers = {counted}，但它最多只能是 {present}',
  'mappers started': '{count} 个 worker 开始执行 map',
  'taken by a duplicate':
    'n2 的旧请求刚刚再次到达，n3 就领到了 n2 仍在执行的任务。迟到的重复消息不能改变任何状态。',
  'committed before the loss':
    '{victim} 损坏时，这个键的输出已经在共享文件系统中。已完成的 reduce 任务不必重做。',
  'reduce calls': '调用 {count} 次 reduce',
  'map calls': '调用 {count} 次 map',
  'maps done': '完成 {count} 个 map 任务',
  'maps undone': '机器损坏后，协调者重置它完成过的 map 任务',
  'outputs committed': '{count} 个已提交的输出',
  'no answer': '协调者没有在运行。',
  counted: '协调者的计数：{phases；}；worker {workers} 个。',
  'bad record':
    '{node} 在 {at} 第一次对 "{record}" 调用 map。只失败一次可能是机器的问题，所以应在第二次失败后跳过这条记录（§4.6）。',
  'two jobs': [
    '第一个作业耗时 {without}。测试随后在 {at} 重启了所有节点，第二个作业耗时 {took}。',
    '慢的机器是 {slow}。协调者报告了 {maps} 个 map 备份任务和 {reduces} 个 reduce 备份任务。',
  ],
  phase: '{total} 个 {phase} 任务中 {done} 个已完成，{running} 个在运行（共执行 {attempts} 次）',
  'another contract': 'mapreduce.ts 导出的契约不对，这个实验要求 "{contract}"',
  'no function': 'mapreduce.ts 的默认导出里没有函数 {role}',
  'no method': 'mapreduce.ts 中 {role} 返回的对象没有 {method}() 方法',
  'bytes modified': '向 {path} 追加数据后又修改了缓冲区，但文件系统还在引用它',
  'shape of progress': 'progress()：{what}',
  job: '{job}：{app}，{maps} 个 map 任务，{reduces} 个 reduce 任务',
  'job is': '报告作业状态：{state}',
  counts: '记下 {total} 个 {phase} 任务中已完成 {done} 个',
  'phase as held': '{total} 个中完成了 {done} 个，{running} 个在执行',
  finished: '已经结束',
  'bound/repeated work/input bytes read': '作业读取了 {value} 字节的输入。上限是 {limit}。',
  'bound/too much buffered data/bytes of buffered map output':
    '一个 worker 在内存中缓存了 {value} 字节的中间数据。上限是 {limit}。',
  'bound/repeated work/map calls per record': '平均每条记录调用了 {value} 次 map。上限是 {limit}。',
  'bound/repeated work/reduce calls per key': '平均每个键调用了 {value} 次 reduce。上限是 {limit}。',
  'bound/repeated work/map calls after the loss of a machine':
    '作业期间有一台机器损坏，总共调用了 {value} 次 map。上限是 {limit}。',
  'bound/repeated work/repeated map calls': '对同一条记录重复调用了 map（多出 {value} 次）。',
  'bound/repeated work/repeated reduce calls': '对同一个键重复调用了 reduce（多出 {value} 次）。',
  'bound/repeated work/reduce calls for committed keys': [
    '输出已经提交，却又对其中的键调用了 reduce（多出 {value} 次）。协调者重启后，必须先查找已提交的输出，',
    '再分配 reduce 任务。',
  ],
  'bound/repeated work/unnecessary backup tasks': '协调者启动了 {value} 个不必要的备份任务。',
  'bound/repeated work/unrequested backup tasks': '作业关闭了备份任务，协调者却启动了 {value} 个。',
  'bound/repeated work/extra task attempts': '协调者重复启动了任务（多出 {value} 次）。上限是 {limit}。',
  'bound/too slow/ms for a job on several machines': '作业在多台机器上耗时 {value} ms。上限是 {limit} ms。',
  'bound/too slow/ms to map with two workers':
    '两个 worker 应当并行执行 map 任务，但作业耗时 {value} ms。上限是 {limit} ms。',
  'bound/too slow/ms to reduce with two workers':
    '两个 worker 应当并行执行 reduce 任务，但作业耗时 {value} ms。上限是 {limit} ms。',
  'bound/too slow/percent of the time without backup tasks':
    '启用备份任务后，作业的耗时是未启用时的 {value}%。上限是 {limit}%。',
  'bound/too much traffic/percent of the traffic without a combiner':
    '使用 combiner 后，作业的流量是不使用时的 {value}%。上限是 {limit}%。',
  'bound/too many calls/calls': '协调者和 worker 共发起了 {value} 次调用。上限是 {limit}。',
  'bound/too many calls/calls in an idle second':
    '在没有任务开始或结束的一秒内，节点发起了 {value} 次调用。上限是 {limit}。',
  'bound/too many calls/calls while workers wait for one task':
    'worker 都在等同一个任务时，节点发起了 {value} 次调用。上限是 {limit}。',
  'bound/wrong count/calls on a bad record': '一条坏记录被尝试了 {value} 次，应当恰好是 {limit} 次。',
  'bound/wrong count/calls on a bad key': '一个坏键被尝试了 {value} 次，应当恰好是 {limit} 次。',
  'bound/wrong count/workers': 'progress() 报告 workers = {value}，应为 {limit}。',
  'bound/wrong count/workers after a crash':
    'progress() 仍把已崩溃的 worker 计算在内。它报告 workers = {value}，上限是 {limit}。',
  'bound/wrong count/map tasks': 'progress() 报告 map.total = {value}，应为 {limit}。',
  'bound/wrong count/running map tasks': 'progress() 报告 map.running = {value}，应为 {limit}。',
  'bound/wrong count/map tasks that are done': 'progress() 报告 map.done = {value}，应为 {limit}。',
  'bound/wrong count/map attempts': 'progress() 报告 map.attempts = {value}，应为 {limit}。',
  'bound/wrong count/map backups': 'progress() 报告 map.backups = {value}，应为 {limit}。',
  'bound/wrong count/input bytes': 'progress() 报告 inputBytes.total = {value}，应为 {limit}。',
  'bound/wrong count/input bytes done': 'progress() 报告 inputBytes.done = {value}，应为 {limit}。',
  'bound/wrong count/input bytes done after the job':
    '作业结束后，progress() 报告 inputBytes.done = {value}，应为 {limit}。',
  'bound/wrong count/records and keys skipped':
    'progress() 报告 skipped = {value}，但坏记录和坏键共有 {limit} 个。',
  'bound/too little parallelism/concurrent map workers':
    '{limit} 个 worker 中，最多只有 {value} 个同时执行 map。',
  'bound/too little parallelism/concurrent reduce workers':
    '{limit} 个 worker 中，最多只有 {value} 个同时执行 reduce。',
};
