// The wrong results of a release that later builds correct on purpose. Each has its line in the changelog.

export type Correction = {
  /** The version that gave the wrong result. */
  readonly release: string
  readonly step: RegExp
  readonly difference: RegExp
  readonly reason: string
}

export const corrections: readonly Correction[] = [
  {
    release: '1.6.0',
    step: /^old on new node: ipam (backup \S+|cluster status) -o csv$/,
    difference:
      /^out\.rows\.0\.(restorable: "true" is now ""|last_backup\.checked_at: .* is now null)$/,
    reason: 'Its CLI cannot test the restore of a backup with command version 21, and says so.',
  },
]
