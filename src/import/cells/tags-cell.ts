// Parses a cell of tags: a list that is separated by commas, or the JSON or Python literal that a cloud's tools write.

/** The start of a list or map. A tag such as `[old] rack` is plain text. */
const STRUCTURED = /^(?:@?\{|\[\s*[{"'\]])/
const STRING = /"(?:[^"\\]|\\.)*"|'((?:[^'\\]|\\.)*)'/g

/** @returns null if the cell is a list or map that cannot be read */
export function readTags(text: string): string[] | null {
  const tags = STRUCTURED.test(text) ? structuredTags(text) : text.split(/[,;]/)
  return tags?.map(tag => tag.trim()).filter(tag => tag !== '') ?? null
}

function structuredTags(text: string): string[] | null {
  const json = text.replace(STRING, (whole: string, singleQuoted?: string) =>
    singleQuoted === undefined ? whole : JSON.stringify(singleQuoted.replace(/\\(['\\])/g, '$1')),
  )
  let values: unknown[]
  try {
    // A list may lack its brackets.
    values = JSON.parse(`[${json}]`)
  } catch {
    return null
  }
  const tags = values.flat().flatMap(tagsIn)
  return tags.every(tag => tag !== null) ? tags : null
}

/** Accepts `"a"`, `{"Key": "a", "Value": "b"}` and `{"a": "b"}`. Anything else gives a null. */
function tagsIn(value: unknown): (string | null)[] {
  if (typeof value === 'string') return [value]
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [null]
  const entries = Object.entries(value)
  const byLowerKey = new Map(entries.map(([key, inner]) => [key.toLowerCase(), inner]))
  const isPair = byLowerKey.has('key') && byLowerKey.has('value')
  const pairs = isPair ? [[byLowerKey.get('key'), byLowerKey.get('value')]] : entries
  return pairs.map(([key, inner]) => {
    if (typeof key !== 'string' || (typeof inner === 'object' && inner !== null)) return null
    return (inner ?? '') === '' ? key : `${key}=${inner}`
  })
}
