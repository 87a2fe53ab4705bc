// Finds the regular expressions in schemas.

/** Every distinct pattern anywhere in the value. */
export function patternsIn(schemas: unknown): string[] {
  const found = new Set<string>()
  JSON.stringify(schemas, (key, value) => {
    if (key === 'pattern' && typeof value === 'string') found.add(value)
    if (key === 'patternProperties') for (const pattern of Object.keys(value)) found.add(pattern)
    return value
  })
  return [...found]
}
