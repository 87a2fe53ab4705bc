// Parses MAC addresses in the formats that devices print, and normalizes them to lowercase IEEE 802 form.

/** Twelve hex digits, optionally in groups of two, four or six with one consistent separator: `:`, `-` or `.`. */
const SPELLINGS: readonly RegExp[] = [
  /^[0-9a-f]{12}$/i,
  /^[0-9a-f]{2}([:.-])(?:[0-9a-f]{2}\1){4}[0-9a-f]{2}$/i,
  /^[0-9a-f]{4}([:.-])[0-9a-f]{4}\1[0-9a-f]{4}$/i,
  /^[0-9a-f]{6}([:.-])[0-9a-f]{6}$/i,
]
const CANONICAL = /^[0-9a-f]{2}(?::[0-9a-f]{2}){5}$/

/** Returns the canonical form, `aa:bb:cc:dd:ee:ff`, or null if the text is not a MAC address. */
export function parseMac(text: string): string | null {
  if (CANONICAL.test(text)) return text
  if (!SPELLINGS.some(spelling => spelling.test(text))) return null
  const octets = text.replace(/[:.-]/g, '').toLowerCase().match(/../g) ?? []
  return octets.join(':')
}
