import type { Film, Piece } from '@lockstep/simulator/picture';

/** One picture of a film. */
export interface FilmFrame {
  /** When it was taken, in µs. */
  readonly atUs: number;
  readonly pieces: readonly Piece<string>[];
}

/** A rewind starts from a stored picture, at most this many frames back. */
const STRIDE = 64;

/** Finds a film's picture for any time. */
export class FilmIndex {
  readonly #frames: Film['frames'];
  /** The picture before every {@link STRIDE}th frame. */
  readonly #stored: ReadonlyMap<string, Piece<string>>[] = [];
  #last: FilmFrame & { readonly count: number } = { count: 0, atUs: 0, pieces: [] };

  constructor({ frames }: Film) {
    this.#frames = frames;
    const pieces = new Map<string, Piece<string>>();
    for (const [i, frame] of frames.entries()) {
      if (i % STRIDE === 0) this.#stored.push(new Map(pieces));
      apply(pieces, frame);
    }
  }

  /** Returns the same object until the picture changes, so that callers can skip their work. */
  at(atUs: number): FilmFrame {
    const count = Math.max(1, this.#frames.findLastIndex((frame) => frame.atUs <= atUs) + 1);
    if (count === this.#last.count) return this.#last;
    const start = Math.floor((count - 1) / STRIDE);
    const pieces = new Map(this.#stored[start]);
    for (const frame of this.#frames.slice(start * STRIDE, count)) apply(pieces, frame);
    // A fixed order keeps the elements in place, and an element that moves in the document doesn't glide.
    const sorted = [...pieces.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
    this.#last = { count, atUs: this.#frames[count - 1]?.atUs ?? 0, pieces: sorted };
    return this.#last;
  }
}

function apply(pieces: Map<string, Piece<string>>, { gone, parts }: Film['frames'][number]): void {
  for (const id of gone) pieces.delete(id);
  for (const piece of parts) pieces.set(piece.id, piece);
}

/** Returns the pieces of one kind. */
export function piecesOf<Kind extends Piece['kind']>(
  { pieces }: FilmFrame,
  kind: Kind,
): Extract<Piece<string>, { kind: Kind }>[] {
  return pieces.filter((piece): piece is Extract<Piece<string>, { kind: Kind }> => piece.kind === kind);
}
