import type { VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

/** The gap between a thing and its ring, and the largest gap between things that share a ring, in pixels. */
const MARGIN = 6;
const NEAR = 24;

type Area = Pick<DOMRect, 'left' | 'top' | 'right' | 'bottom'>;

function isNear(a: Area, b: Area): boolean {
  return (
    a.left - b.right < NEAR && b.left - a.right < NEAR && a.top - b.bottom < NEAR && b.top - a.bottom < NEAR
  );
}

function joined(areas: readonly Area[], area: Area): Area[] {
  const other = areas.find((one) => isNear(one, area));
  if (other === undefined) return [...areas, area];
  return joined(
    areas.filter((one) => one !== other),
    {
      left: Math.min(area.left, other.left),
      top: Math.min(area.top, other.top),
      right: Math.max(area.right, other.right),
      bottom: Math.max(area.bottom, other.bottom),
    },
  );
}

function areaOf(element: Element): Area {
  const shape = element.querySelector('.track, .knob') ?? element;
  const { left, top, right, bottom } = shape.getBoundingClientRect();
  if (!element.matches('.wire')) return { left, top, right, bottom };
  const [x, y] = [(left + right) / 2, (top + bottom) / 2];
  return { left: x - 12, top: y - 12, right: x + 12, bottom: y + 12 };
}

interface Props {
  /** The `data-id`s of things in the parent element. */
  readonly targets: readonly string[];
  readonly onClick: (() => void) | undefined;
}

/** Draws rings around the things to look at. With `onClick`, they are what to click. */
export function Pointer({ targets, onClick }: Props): VNode {
  const layer = useRef<HTMLDivElement>(null);
  const [rings, setRings] = useState<readonly Record<string, number>[]>([]);
  useLayoutEffect(() => {
    const view = layer.current?.parentElement as HTMLElement;
    const measure = (): void => {
      const { x, y } = view.getBoundingClientRect();
      const areas = [...view.querySelectorAll('[data-id]')]
        .filter((one) => targets.includes(one.getAttribute('data-id') ?? ''))
        .map(areaOf)
        .reduce<Area[]>(joined, []);
      setRings(
        areas.map(({ left, top, right, bottom }) => ({
          left: left - x - MARGIN,
          top: top - y - MARGIN,
          width: right - left + 2 * MARGIN,
          height: bottom - top + 2 * MARGIN,
        })),
      );
    };
    const observer = new ResizeObserver(measure);
    observer.observe(view);
    // A token may still be gliding to its place.
    view.addEventListener('transitionend', measure);
    return () => (observer.disconnect(), view.removeEventListener('transitionend', measure));
  }, []);
  // The button below the caption makes the same move, for keyboards and screen readers.
  return (
    <div class={onClick ? 'pointer is-move' : 'pointer'} ref={layer} aria-hidden="true">
      {rings.map((ring) => (
        <i
          style={Object.entries(ring)
            .map(([name, value]) => `${name}:${value}px`)
            .join(';')}
          onClick={onClick}
        />
      ))}
    </div>
  );
}
