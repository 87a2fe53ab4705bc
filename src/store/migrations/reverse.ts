// The form of a migration's way back. Each part of a migration has its own, in the same file.

export type Reverse = {
  /** Gives the older schema to the letter, with the rows that the older program would have had. */
  readonly sql: string
  /** What only the newer schema has a place for: its name in the plural, and `TABLE WHERE …` to find it. */
  readonly losses?: Readonly<Record<string, string>>
  /** Set if neither direction rewrites or indexes a table that can be large, so that no extra disk space is needed. */
  readonly isInPlace?: true
}
