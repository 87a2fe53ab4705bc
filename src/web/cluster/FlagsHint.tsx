import type { ReactNode } from 'react'

/** A hint whose flags stay whole: a browser would break the line after their hyphens. */
export function FlagsHint({ text }: { readonly text: string }): ReactNode {
  return (
    <p className="quiet">
      {text.split(/(--[a-z-]+)/).map(part =>
        part.startsWith('--') ? (
          <span key={part} className="mono command-flag">
            {part}
          </span>
        ) : (
          part
        ),
      )}
    </p>
  )
}
