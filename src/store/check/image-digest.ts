// A 53-bit digest of a parsed JSON value, several times faster than serializing and hashing it. It only has to notice
// accidental differences: edits to the history are found by the SHA-256 chain. Digests can be compared only within
// one thread, and must not be stored.

/** Each value starts with its type, and each collection is delimited, so that different values give different input. */
const tags = {
  null: -1,
  true: -2,
  false: -3,
  integer: -4,
  number: -5,
  array: -6,
  object: -7,
  end: -8,
}
const HIGH_BITS = 21

/** Users name their custom fields, so the number of different names has no bound. */
const NAME_TAGS_MAX = 4096
/** Field names are most of an image's text, so the first ones to be seen get tags of their own. */
const nameTags = new Map<string, number>()

// Two independent 32-bit hashes. A typed array keeps V8 from allocating a number at each step.
const lanes = new Int32Array(2)

/** The order of an object's fields counts, because one function writes all images of a kind. */
export function digestOf(value: unknown): number {
  lanes[0] = 1
  lanes[1] = 2
  addValue(value)
  addWord(tags.end)
  return (lanes[0] >>> (32 - HIGH_BITS)) * 2 ** 32 + (lanes[1] >>> 0)
}

function addValue(value: unknown): void {
  if (typeof value === 'string') addText(value)
  else if (value === null) addWord(tags.null)
  else if (typeof value === 'number') addNumber(value)
  else if (typeof value === 'boolean') addWord(value ? tags.true : tags.false)
  else if (Array.isArray(value)) addArray(value)
  else addObject(value as Record<string, unknown>)
}

function addNumber(value: number): void {
  const fitsWord = (value | 0) === value
  addWord(fitsWord ? tags.integer : tags.number)
  if (fitsWord) addWord(value)
  else addText(String(value))
}

function addArray(items: readonly unknown[]): void {
  addWord(tags.array)
  for (const item of items) addValue(item)
  addWord(tags.end)
}

function addObject(fields: Record<string, unknown>): void {
  addWord(tags.object)
  for (const name in fields) {
    addName(name)
    addValue(fields[name])
  }
  addWord(tags.end)
}

function addName(name: string): void {
  let tag = nameTags.get(name)
  if (tag === undefined && nameTags.size < NAME_TAGS_MAX) {
    tag = tags.end - 1 - nameTags.size
    nameTags.set(name, tag)
  }
  if (tag === undefined) addText(name)
  else addWord(tag)
}

function addText(text: string): void {
  const { length } = text
  addWord(length)
  for (let index = 1; index < length; index += 2)
    addWord(text.charCodeAt(index - 1) | (text.charCodeAt(index) << 16))
  if (length % 2 === 1) addWord(text.charCodeAt(length - 1))
}

/** Each step is reversible, so a difference in a single word always changes the digest. The factors are MurmurHash3's. */
function addWord(word: number): void {
  const high = Math.imul((lanes[0] as number) ^ word, 0x85ebca6b)
  const low = Math.imul((lanes[1] as number) + word, 0xc2b2ae35)
  lanes[0] = high ^ (high >>> 13)
  lanes[1] = low ^ (low >>> 16)
}
