// The surface has two prefixes; links use the shorter one.

export const IPAM_PATH = '/ipam'
const ALIAS = '/api/v1/ipam'

/** @param path relative to the surface's prefix, e.g. `/regions/:id` */
export function at(path: string): [string, string] {
  return [`${IPAM_PATH}${path}`, `${ALIAS}${path}`]
}
