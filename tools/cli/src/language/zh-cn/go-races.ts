import type { GO_RACES as ENGLISH } from '@lockstep/go/races/words';
import type { Translation } from '@lockstep/sentences';

/** The sentences about data races. */
export const GO_RACES: Translation<typeof ENGLISH> = {
  'data race/found': '{variable} 上有数据竞争：{first}；{second}',
  'data race/map':
    '{variable} 上有数据竞争：{first}；{second}。即使不加 -race，map 上的竞争也可能让 Go 程序崩溃',
  'access/reads': '{place} {held}读取它',
  'access/writes': '{place} {held}写入它',
  'access/loads': '{place} {held}以原子操作读取它',
  'access/stores': '{place} {held}以原子操作写入它',
  'access/encodes': '{place} {held}为编码 {type} 而读取它',
  'access/decodes': '{place} {held}为解码 {type} 而写入它',
  'access/replies': '{place} 处的处理函数返回后，回复 {type} 仍然引用着它',
  'access/passes': '{place} {held}调用了一个会读取它的库',
  'access/sends': '{place} {held}向它发送',
  'access/closes': '{place} {held}关闭它',
  'a channel': '一个通道',
  'called from': '{line}（由 {callers} 调用）',
  'no lock': '在没有持锁时',
  'holding a copy': '在持有 {lock} 的另一份副本（值接收者的方法会复制互斥锁）时',
  holding: '在持有 {locks, } 时',
};
