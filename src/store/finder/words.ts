// Trigram indexing of words. Matches are rechecked against the row, so the index may return false positives but never
// false negatives.

const GRAM = 3
/** Maximum trigrams per word. The rest of a long word is checked only against the row. */
const GRAMS_MAX = 24
/** Marks the start of a MAC, so that prefix searches do not match its middle. */
const MAC_MARK = '^'
const MAC_END_MARK = '$'
/** Pads two letters to a trigram, for scripts in which two letters make a word. */
const FILLER = '\u0001'
const ASCII_MAX = 0x7f

/** Builds the text to index for a row. The inputs must be lower case. */
export function indexedText(
  hostname: string | null,
  description: string,
  mac: string | null,
): string {
  const parts = [hostname ?? '', description]
  if (mac !== null) parts.push(MAC_MARK + mac + MAC_END_MARK)
  return [...parts, nonAsciiPairs(hostname ?? ''), nonAsciiPairs(description)].join('\n')
}

/** @returns a query that finds every row containing the word; null if the word is too short for the index */
export function wordQuery(word: string): string | null {
  const letters = [...word]
  if (letters.length === 2 && letters.some(isNonAscii)) return quoted(word + FILLER)
  if (letters.length < GRAM) return null
  const grams = new Set<string>()
  for (let at = 0; at + GRAM <= letters.length && grams.size < GRAMS_MAX; at++) {
    grams.add(letters.slice(at, at + GRAM).join(''))
  }
  return [...grams].map(quoted).join(' AND ')
}

/**
 * Like `wordQuery`, for two letters in a hostname. They always start a trigram, as a letter or newline follows.
 * @param terms all indexed trigrams that start with the two letters
 */
export function pairQuery(terms: readonly string[]): string {
  return terms.map(quoted).join(' OR ')
}

/** @param digits a prefix or suffix of a MAC */
export function macQuery(digits: string): string | null {
  const [begins, ends] = [wordQuery(MAC_MARK + digits), wordQuery(digits + MAC_END_MARK)]
  return begins === null || ends === null ? null : `(${begins}) OR (${ends})`
}

function nonAsciiPairs(text: string): string {
  const letters = [...text]
  // Fast path for ASCII, the common case.
  if (letters.length === text.length && !letters.some(isNonAscii)) return ''
  let pairs = ''
  for (let at = 0; at + 1 < letters.length; at++) {
    const [one = '', two = ''] = [letters[at], letters[at + 1]]
    if (isNonAscii(one) || isNonAscii(two)) pairs += one + two + FILLER
  }
  return pairs
}

function isNonAscii(letter: string): boolean {
  return (letter.codePointAt(0) ?? 0) > ASCII_MAX
}

function quoted(gram: string): string {
  return `"${gram.replaceAll('"', '""')}"`
}
