// The reason within an error's message, for the APIs whose error bodies have no place for it.
import type { ApiError } from './api-error.js'
import { headerJson } from './header-json.js'

/** A proxy may refuse an answer whose headers exceed 4 KiB, and a reason may list many choices. */
const HEADER_BYTES_MAX = 1500

/** @returns a flat name/value list */
export function whyHeader({ why, fields }: ApiError): readonly string[] {
  if (why === null) return []
  const json = headerJson({ why, value: fields.value })
  return json.length > HEADER_BYTES_MAX ? [] : ['IPAM-Why', json]
}
