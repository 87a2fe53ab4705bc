// The wrong results of a release that later builds correct on purpose. The changelog or the upgrade notes describe them.

export type Correction = {
  /** The version that gave the wrong result. */
  readonly release: string
  readonly step: RegExp
  readonly difference: RegExp
  readonly reason: string
}

export const corrections: readonly Correction[] = []
