// This API is served under two prefixes; links use the shorter one.

export const IPAM_PATH = '/ipam'
const ALIAS = '/api/v1/ipam'

/** Both paths of a route. @param path relative to the prefix, e.g. `/regions/:id` */
export function ipamPaths(path: string): [string, string] {
  return [`${IPAM_PATH}${path}`, `${ALIAS}${path}`]
}
