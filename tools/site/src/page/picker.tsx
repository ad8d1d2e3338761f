import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';

/** A button that lets the user pick files, or a folder. */
export function Picker(props: {
  readonly label: string;
  readonly accept?: string;
  readonly onPick: (files: File[]) => void;
}): VNode {
  const input = useRef<HTMLInputElement>(null);
  const onChange = ({ currentTarget }: { readonly currentTarget: HTMLInputElement }): void => {
    const files = [...(currentTarget.files ?? [])];
    currentTarget.value = '';
    if (files.length > 0) props.onPick(files);
  };
  const kind = props.accept === undefined ? { webkitdirectory: true } : { accept: props.accept };
  return (
    <>
      <button type="button" onClick={() => input.current?.click()}>
        {props.label}
      </button>
      <input type="file" hidden multiple ref={input} onChange={onChange} {...kind} />
    </>
  );
}
