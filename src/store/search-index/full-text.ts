// Trigram indexing of words. Matches are rechecked against the row, so the index may return false positives but never
// false negatives.

const TRIGRAM_LENGTH = 3
/** Maximum trigrams per word. The rest of a long word is checked only against the row. */
const TRIGRAMS_MAX = 24
/** Marks the start of a MAC, so that prefix searches do not match its middle. */
const MAC_START_MARK = '^'
const MAC_END_MARK = '$'
/** Pads two letters to a trigram, for languages such as Chinese, where two characters make a word. */
const PADDING = '\u0001'
const ASCII_MAX = 0x7f

/** Builds the text to index for a row. The inputs must be lower case. */
export function indexedText(
  hostname: string | null,
  description: string,
  mac: string | null,
): string {
  const parts = [hostname ?? '', description]
  if (mac !== null) parts.push(MAC_START_MARK + mac + MAC_END_MARK)
  return [...parts, nonAsciiPairs(hostname ?? ''), nonAsciiPairs(description)].join('\n')
}

/** `indexedText` for a row of `occupants`, in which an empty blob stands for null. */
export const INDEXED_TEXT_SQL = [
  'hostname',
  `description || iif(mac = x'', '', char(10) || '${MAC_START_MARK}' || mac || '${MAC_END_MARK}')`,
  ...['hostname', 'description'].map(
    text => `iif(length(${text}) = octet_length(${text}), '', non_ascii_pairs(${text}))`,
  ),
].join(' || char(10) || ')

/** @returns a query that finds every row containing the word; null if the word is too short for the index */
export function wordQuery(word: string): string | null {
  const letters = [...word]
  if (letters.length === 2 && letters.some(isNonAscii)) return quoted(word + PADDING)
  if (letters.length < TRIGRAM_LENGTH) return null
  const grams = new Set<string>()
  for (
    let index = 0;
    index + TRIGRAM_LENGTH <= letters.length && grams.size < TRIGRAMS_MAX;
    index++
  ) {
    grams.add(letters.slice(index, index + TRIGRAM_LENGTH).join(''))
  }
  return [...grams].map(quoted).join(' AND ')
}

/**
 * Like `wordQuery`, for a two-letter word in a hostname. In the indexed text another letter or a newline always follows
 * the pair, so it is the start of some trigram.
 * @param terms all indexed trigrams that start with the two letters
 */
export function pairQuery(terms: readonly string[]): string {
  return terms.map(quoted).join(' OR ')
}

/** A further MAC has no column. It is a line of the description, marked like the first, so `macQuery` finds it. */
export function otherMacLine(mac: string): string {
  return MAC_START_MARK + mac.replaceAll(':', '') + MAC_END_MARK
}

/** One of these is in such a line, if its MAC begins or ends with the digits. */
export function otherMacParts(digits: string): readonly string[] {
  return [`\n${MAC_START_MARK}${digits}`, digits + MAC_END_MARK]
}

/** @param digits a prefix or suffix of a MAC */
export function macQuery(digits: string): string | null {
  const [begins, ends] = [wordQuery(MAC_START_MARK + digits), wordQuery(digits + MAC_END_MARK)]
  return begins === null || ends === null ? null : `(${begins}) OR (${ends})`
}

export function nonAsciiPairs(text: string): string {
  // Fast path for ASCII, the common case.
  if (Buffer.byteLength(text) === text.length) return ''
  const letters = [...text]
  let pairs = ''
  for (let index = 0; index + 1 < letters.length; index++) {
    const [first = '', second = ''] = [letters[index], letters[index + 1]]
    if (isNonAscii(first) || isNonAscii(second)) pairs += first + second + PADDING
  }
  return pairs
}

function isNonAscii(letter: string): boolean {
  return (letter.codePointAt(0) ?? 0) > ASCII_MAX
}

function quoted(gram: string): string {
  return `"${gram.replaceAll('"', '""')}"`
}
