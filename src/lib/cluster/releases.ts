// What the earlier releases can read. A test compares this with releases.json, which is not part of a package.

export type Release = {
  readonly version: string
  readonly schema: number
  readonly commandVersion: number
  /** Whether `ipam downgrade` can take a node back to it. */
  readonly isWayBack: boolean
}

/** Oldest first. Two early releases kept the version of the one before. */
export const RELEASES: readonly Release[] = [
  { version: '1.0.0', schema: 8, commandVersion: 6, isWayBack: false },
  { version: '1.0.0', schema: 11, commandVersion: 8, isWayBack: false },
  { version: '1.1.0', schema: 14, commandVersion: 12, isWayBack: false },
  { version: '1.1.0', schema: 15, commandVersion: 15, isWayBack: false },
  { version: '1.2.0', schema: 15, commandVersion: 16, isWayBack: true },
  { version: '1.3.0', schema: 16, commandVersion: 17, isWayBack: true },
  { version: '1.4.0', schema: 17, commandVersion: 18, isWayBack: true },
  { version: '1.5.0', schema: 17, commandVersion: 19, isWayBack: true },
  { version: '1.6.0', schema: 18, commandVersion: 20, isWayBack: true },
]

/** The oldest release to which a cluster with this command version in use can go back; null if there is none. */
export function oldestWayBack(commandVersion: number): Release | null {
  return RELEASES.find(each => each.isWayBack && each.commandVersion >= commandVersion) ?? null
}
