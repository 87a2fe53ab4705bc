// Finds a MAC or a host name in what somebody typed or pasted.

/** A label such as "MAC:" may come before it, but no seventh part. */
const SIX_PARTS =
  /(?<!\w|\b[\da-f]{1,2}[:-])[\da-f]{1,2}([:-])[\da-f]{1,2}(?:\1[\da-f]{1,2}){4}(?![:-]?[\da-f])/
/** Groups of an even length, so that an IPv4 address does not pass. */
const TWELVE_DIGITS = /^(?:[\da-f]{2}[\s:.-]?){6}$/

/**
 * Takes aa:bb:cc:dd:ee:ff and AA-BB-CC-DD-EE-FF, also within a line or without leading zeros, and twelve digits in
 * other groups, such as aabb.ccdd.eeff. @returns the first form; null if there is no MAC
 */
export function macIn(text: string): string | null {
  const lower = text.normalize('NFKC').trim().toLowerCase()
  const parts = TWELVE_DIGITS.test(lower)
    ? lower.match(/[\da-f]{2}/g)
    : SIX_PARTS.exec(lower)?.[0].split(/[:-]/)
  return parts?.map(part => part.padStart(2, '0')).join(':') ?? null
}

/** The API takes no longer one. */
const NAME = /^[^\s:]{1,255}$/
/** Part of a MAC with dots or dashes. Fewer groups could be a name, such as db-01 or cafe. */
const PART_OF_MAC = /^(?:[\da-f]{4}\.[\da-f.]*|(?:[\da-f]{2}-){3}[\da-f-]*)$/i

/** @returns null if it is empty, or rather a mistyped MAC */
export function hostnameIn(text: string): string | null {
  const name = text.trim()
  return NAME.test(name) && !PART_OF_MAC.test(name) && macIn(name) === null ? name : null
}
