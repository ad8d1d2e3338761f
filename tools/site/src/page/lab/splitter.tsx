import type { VNode } from 'preact';

interface Props {
  readonly label: string;
  /** `x` sizes the pane to the left of the splitter, and `y` the pane below it. */
  readonly along: 'x' | 'y';
  /** In percent of the parent. */
  readonly size: number;
  /** Without a size, the pane goes back to its default. */
  readonly onResize: (size?: number) => void;
}

const [MIN, MAX] = [15, 75];
const KEYS: Readonly<Record<string, number>> = { ArrowLeft: -3, ArrowRight: 3, ArrowDown: -3, ArrowUp: 3 };

/** A border between two panes. It moves with the pointer or the arrow keys, and a double click resets it. */
export function Splitter({ label, along, size, onResize }: Props): VNode {
  const resize = (to: number): void => onResize(Math.min(MAX, Math.max(MIN, to)));
  const onPointerDown = (down: PointerEvent): void => {
    const handle = down.currentTarget as HTMLElement;
    const { width = 1, height = 1 } = handle.parentElement?.getBoundingClientRect() ?? {};
    down.preventDefault();
    handle.setPointerCapture(down.pointerId);
    handle.onpointermove = ({ clientX, clientY }) =>
      resize(
        size + 100 * (along === 'x' ? (clientX - down.clientX) / width : (down.clientY - clientY) / height),
      );
    handle.onlostpointercapture = () => (handle.onpointermove = null);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const change = KEYS[event.key];
    if (change === undefined) return;
    event.preventDefault();
    resize(size + change);
  };
  return (
    <div
      class={`splitter along-${along}`}
      role="separator"
      tabIndex={0}
      aria-label={label}
      aria-orientation={along === 'x' ? 'vertical' : 'horizontal'}
      aria-valuenow={Math.round(size)}
      aria-valuemin={MIN}
      aria-valuemax={MAX}
      onPointerDown={onPointerDown}
      onKeyDown={onKeyDown}
      onDblClick={() => onResize()}
    />
  );
}
