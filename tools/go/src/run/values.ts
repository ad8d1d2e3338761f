import { Reads } from './reads.ts';
import type { Layout, LayoutOf } from './symbols.ts';

const WORD = 8;
const MOST_ITEMS = 16;
const MOST_CHARACTERS = 60;
const MOST_DEPTH = 4;
/** A type's own description is followed by those of a map's key, element and group of slots. */
const GROUP_OF_MAP = 64;
/** `time.Time` counts from 1885 or from the year 1. Our clock starts one millisecond after 2025 begins. */
const [SECONDS_FROM_1885, SECONDS_FROM_1] = [4_417_977_600, 63_871_286_400];
const SHOWN_OF_LIBRARY = /^(?:time\.(?:Time|Duration)|sync\.Mutex|atomic\.(?:Bool|U?[iI]nt\d+))$/;

/** Formats the values in the memory of a Go program. */
export class Values {
  /** Everything that the results so far depend on. */
  readonly reads = new Reads();
  readonly #memory: Buffer;
  readonly #layoutOf: LayoutOf;

  constructor(memory: Buffer, layoutOf: LayoutOf) {
    this.#memory = memory;
    this.#layoutOf = layoutOf;
  }

  /** Returns a formatter for the same memory that has read nothing yet. */
  fresh(): Values {
    return new Values(this.#memory, this.#layoutOf);
  }

  /** Reads a pointer or a length. They have 64 bits, but fit into 32. */
  word(at: number): number {
    return this.#read(at, 4).readUInt32LE(at);
  }

  /** False for channels, functions, connections, timers and the like, whose insides tell a student nothing. */
  isShown({ Kind, Name, Package, Element }: Layout): boolean {
    if (Package === '' && Kind !== 'map' && Element !== 0) return this.isShown(this.#layoutOf(Element));
    if (Package !== '' && !Package.startsWith('solution')) return SHOWN_OF_LIBRARY.test(Name);
    return !/^(?:chan|func|unsafe\.Pointer|complex\d+)$/.test(Kind) && !Name.endsWith('.Persister');
  }

  /** Formats the value at an address. */
  text(at: number, layout: Layout, depth = 0): string {
    if (depth > MOST_DEPTH) return '…';
    const inner = (place: number, type: number): string => this.text(place, this.#layoutOf(type), depth + 1);
    switch (layout.Kind) {
      case 'struct':
        return this.#ofLibrary(at, layout, inner) ?? this.#struct(at, layout, inner);
      case 'ptr':
        return this.word(at) === 0 ? 'nil' : inner(this.word(at), layout.Element);
      case 'slice':
        return this.#list(this.word(at), this.word(at + WORD), layout.Element, inner);
      case 'array':
        return this.#list(at, layout.Length, layout.Element, inner);
      case 'interface':
        return this.#dynamic(at, layout, inner);
      case 'map':
        return this.#map(this.word(at), layout, inner);
      default:
        return this.#scalar(at, layout);
    }
  }

  /** Returns the memory, for reading these bytes. */
  #read(at: number, size: number): Buffer {
    this.reads.add(this.#memory, at, size);
    return this.#memory;
  }

  #scalar(at: number, { Kind, Name, Size }: Layout): string {
    if (Kind === 'string') {
      const [from, length] = [this.word(at), this.word(at + WORD)];
      const shown = Math.min(length, MOST_CHARACTERS);
      const text = this.#read(from, shown).toString('utf8', from, from + shown);
      return JSON.stringify(length > shown ? `${text}…` : text);
    }
    const memory = this.#read(at, Size);
    if (Kind === 'bool') return String(memory[at] !== 0);
    if (Kind.startsWith('float'))
      return String(Size === 4 ? memory.readFloatLE(at) : memory.readDoubleLE(at));
    if (Name === 'time.Duration') return milliseconds(Number(memory.readBigInt64LE(at)) / 1e6);
    if (Kind.startsWith('int'))
      return String(Size === WORD ? memory.readBigInt64LE(at) : memory.readIntLE(at, Size));
    if (Kind.startsWith('uint'))
      return String(Size === WORD ? memory.readBigUInt64LE(at) : memory.readUIntLE(at, Size));
    return Kind;
  }

  #struct(at: number, { Fields }: Layout, inner: Inner): string {
    const shown = Fields.filter(({ Type }) => this.isShown(this.#layoutOf(Type)));
    return `{${shown.map(({ Name, Offset, Type }) => `${Name}: ${inner(at + Offset, Type)}`).join(', ')}}`;
  }

  #ofLibrary(at: number, { Name, Fields }: Layout, inner: Inner): string | undefined {
    if (Name === 'sync.Mutex') return this.word(at) % 2 === 1 ? 'locked' : 'unlocked';
    if (Name === 'atomic.Bool') return String(this.word(at) !== 0);
    const last = Fields.at(-1);
    if (Name.startsWith('atomic.') && last !== undefined) return inner(at + last.Offset, last.Type);
    if (Name !== 'time.Time') return undefined;
    const wall = this.#read(at, 2 * WORD).readBigUInt64LE(at);
    const extra = Number(this.#memory.readBigInt64LE(at + WORD));
    if (wall === 0n && extra === 0) return 'time.Time{}';
    const seconds =
      wall >> 63n === 1n ? Number((wall >> 30n) % 2n ** 33n) - SECONDS_FROM_1885 : extra - SECONDS_FROM_1;
    return milliseconds(seconds * 1000 + Number(wall % 2n ** 30n) / 1e6 - 1);
  }

  #list(first: number, length: number, element: number, inner: Inner): string {
    const { Kind, Size } = this.#layoutOf(element);
    if (Kind === 'uint8') return `[${length}]byte`;
    const from = Math.max(0, length - MOST_ITEMS);
    const items = Array.from({ length: length - from }, (_, i) => inner(first + (from + i) * Size, element));
    return `[${[...(from === 0 ? [] : [`… (${from})`]), ...items].join(', ')}]`;
  }

  #dynamic(at: number, { Length: methods }: Layout, inner: Inner): string {
    if (this.word(at) === 0) return 'nil';
    // With methods, the first word points to a table that has the type second.
    const type = methods === 0 ? this.word(at) : this.word(this.word(at) + WORD);
    const layout = this.#layoutOf(type);
    // A value that is only a pointer is stored in the interface itself.
    if (!this.isShown(layout) || (layout.Size === WORD && /struct|array/.test(layout.Kind)))
      return layout.Name;
    return inner(/ptr|map/.test(layout.Kind) ? at + WORD : this.word(at + WORD), type);
  }

  /** A map with at most eight entries is one group of slots. Of a larger map, we show only the size. */
  #map(header: number, { Element: type }: Layout, inner: Inner): string {
    const size = header === 0 ? 0 : this.word(header);
    if (size === 0) return 'map[]';
    const slots = this.#layoutOf(this.word(type + GROUP_OF_MAP)).Fields[1];
    const slot = slots && this.#layoutOf(this.#layoutOf(slots.Type).Element);
    const [key, value] = slot?.Fields ?? [];
    if (
      slots?.Name.toLowerCase() !== 'slots' ||
      !slot ||
      !key ||
      !value ||
      this.word(header + 3 * WORD) !== 0
    )
      return `map[… (${size})]`;
    const group = this.word(header + 2 * WORD);
    const pairs = [...this.#read(group, WORD).subarray(group, group + WORD)].flatMap((control, i) => {
      const at = group + slots.Offset + i * slot.Size;
      return control < 128
        ? [`${inner(at + key.Offset, key.Type)}: ${inner(at + value.Offset, value.Type)}`]
        : [];
    });
    return `map[${pairs.sort().join(', ')}]`;
  }
}

/** Formats a part of a value, given its address and the address of its type. */
type Inner = (at: number, type: number) => string;

function milliseconds(ms: number): string {
  return `${Math.round(ms * 10) / 10} ms`;
}
