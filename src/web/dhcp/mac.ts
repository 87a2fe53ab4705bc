// Finds a MAC in what somebody typed or pasted.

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
