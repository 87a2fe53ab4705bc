// Parses the API's JSON. Integers that a number cannot hold become bigints.

/** Detects integers that JSON.parse would round. A false match inside a string only costs time. */
const LONG_INTEGER = /[:[,]\s*-?\d{16}/

export async function parseLossless(text: string): Promise<unknown> {
  if (!LONG_INTEGER.test(text)) return JSON.parse(text)
  const { parse } = await import('lossless-json')
  return parse(text, withoutExactTexts, { parseNumber: exactNumber })
}

/** `size_exact` is for parsers that round `size`. Beside a bigint it would only repeat it. */
function withoutExactTexts(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  const fields = value as { [name: string]: unknown }
  for (const [name, count] of Object.entries(fields))
    if (typeof count === 'bigint' && fields[`${name}_exact`] === String(count))
      delete fields[`${name}_exact`]
  return fields
}

function exactNumber(text: string): number | bigint {
  const value = Number(text)
  return /^-?\d+$/.test(text) && !Number.isSafeInteger(value) ? BigInt(text) : value
}
