// What the previous release can read. A test compares this with releases.json, which is not part of a package.

export type Release = {
  readonly version: string
  readonly schema: number
  readonly commandVersion: number
}

/** The only release from which a rolling upgrade starts, and to which a rollback returns. */
export const PREVIOUS_RELEASE = {
  version: '2.0.0',
  /** Messages name it, because builds of other commits have the same version. */
  commit: '5f7c6f44c',
  schema: 19,
  commandVersion: 21,
}
