// Estimates the memory of a row for the memory budget, far more cheaply than by serializing it.

const VALUE_BYTES = 16
/** Deep enough for the custom fields of an entity inside a change. It also ends the walk of a cyclic object. */
const DEPTH_MAX = 5
/** A row may refer to large shared structures, so the walk ends after this many values. */
const VALUES_MAX = 2000

/** Close to the length of the value's JSON. */
export function approximateBytes(root: unknown): number {
  let valuesLeft = VALUES_MAX
  const bytesOf = (value: unknown, depth: number): number => {
    valuesLeft--
    if (typeof value === 'string') return VALUE_BYTES + value.length
    if (typeof value !== 'object' || value === null || depth === DEPTH_MAX) return VALUE_BYTES
    if (ArrayBuffer.isView(value)) return VALUE_BYTES + value.byteLength
    let bytes = VALUE_BYTES
    for (const field of Array.isArray(value) ? value : Object.values(value)) {
      if (valuesLeft <= 0) break
      bytes += bytesOf(field, depth + 1)
    }
    return bytes
  }
  return bytesOf(root, 0)
}
