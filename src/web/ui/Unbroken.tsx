import type { CSSProperties, ReactNode } from 'react'

/** A MAC address, or an IP address with an optional prefix length. The group makes `split` keep the matches. */
const ADDRESS = /((?:(?:[\da-f]{0,4}:){2,8}[\da-f]{0,4}|\d{1,3}(?:\.\d{1,3}){3})(?:\/\d{1,3})?)/i
/** The longest addresses that fit beside a label in a panel, and beside the buttons of its title. */
const CHARS_MAX = { besideLabel: 18, besideButtons: 28 }

type Props = { readonly children: string | null | undefined }

/**
 * Text whose addresses each stay on one line. An address that is wider than the nearest CSS container gets a smaller
 * font; see `.whole-address` in base.css.
 */
export function Unbroken({ children }: Props): ReactNode {
  return children?.split(ADDRESS).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <span
        // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a text have no other identity
        key={index}
        className="whole-address"
        data-long={part.length > CHARS_MAX.besideLabel || undefined}
        data-very-long={part.length > CHARS_MAX.besideButtons || undefined}
        style={{ '--chars': part.length } as CSSProperties}
      >
        {part}
      </span>
    ),
  )
}
