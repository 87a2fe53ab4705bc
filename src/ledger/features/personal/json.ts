// Parses, merges and measures the JSON objects that clients store. Every node must get the same result.

export type Json = null | boolean | number | string | readonly Json[] | JsonObject
export type JsonObject = { readonly [name: string]: Json }

/** Nesting depth of objects and arrays, counting the outermost. */
export const JSON_DEPTH_MAX = 20

/** @returns the object, or a clause saying why the text is refused. For duplicate keys, the last one wins. */
export function readJsonObject(
  text: string,
): { readonly object: JsonObject } | { readonly ok: false; readonly reason: string } {
  const value = parse(text)
  if (!isObject(value)) return { ok: false, reason: 'must be a JSON object' }
  const reason = explainInvalid(value, 1)
  return reason === null ? { object: value } : { ok: false, reason }
}

/**
 * JSON Merge Patch (RFC 7396): objects merge recursively, other values replace, and null deletes.
 * Keys such as `__proto__` and `constructor` are ordinary data. Existing keys keep their order and new ones follow.
 */
export function mergeJson(target: JsonObject, patch: JsonObject): JsonObject {
  const merged = new Map<string, Json>(Object.entries(target))
  for (const [name, value] of Object.entries(patch)) {
    if (value === null) merged.delete(name)
    else if (isObject(value)) merged.set(name, mergeJson(objectOr(merged.get(name), {}), value))
    else merged.set(name, value)
  }
  // Unlike assignment, this makes every key an own property.
  return Object.fromEntries(merged)
}

/** Reads own properties only. */
export function ownJsonProperty(object: JsonObject, name: string): Json | undefined {
  return Object.hasOwn(object, name) ? object[name] : undefined
}

export function objectOr(value: Json | undefined, fallback: JsonObject): JsonObject {
  return isObject(value) ? value : fallback
}

/** Returns undefined for invalid JSON. */
function parse(text: string): Json | undefined {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

function isObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Rejects values that would not survive a JSON round trip or are nested too deeply. */
function explainInvalid(value: Json, depth: number): string | null {
  if (typeof value === 'number')
    return Number.isFinite(value) ? null : 'must have no number beyond 1.8e308'
  if (typeof value !== 'object' || value === null) return null
  if (depth > JSON_DEPTH_MAX) return `must be nested at most ${JSON_DEPTH_MAX} deep`
  for (const inner of Object.values(value)) {
    const reason = explainInvalid(inner, depth + 1)
    if (reason !== null) return reason
  }
  return null
}
