import { detailOf } from './detail.ts';
import { preview } from './preview.ts';

/** The size of the cache. It's small enough that we can ignore hash collisions between contents of the same size. */
const CAPACITY = 256;

/** The texts that a recording keeps of a message's content. */
export class ContentText {
  /** One line for the timeline. */
  readonly preview: string;
  readonly size: number;
  #detail: string | undefined;

  constructor(content: unknown, size: number) {
    this.preview = preview(content);
    this.size = size;
  }

  /**
   * Returns the longer text that a page shows when you expand the message. It takes the content again, because the
   * receiver may have modified the original.
   */
  detail(content: unknown): string {
    return (this.#detail ??= detailOf(content));
  }
}

/** Formats each content once. Heartbeats, retries and message storms repeat a few contents many times. */
export class ContentTexts {
  readonly #byHash = new Map<number, ContentText>();

  /** Returns the texts of a content with this hash and this encoded size. */
  of(content: unknown, hash: number, size: number): ContentText {
    const known = this.#byHash.get(hash);
    if (known?.size === size) return known;
    if (this.#byHash.size >= CAPACITY) this.#byHash.clear();
    const text = new ContentText(content, size);
    this.#byHash.set(hash, text);
    return text;
  }
}
