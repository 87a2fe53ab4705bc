// The form of a migration's way back. Each part of a migration has its own, in the same file.

export type Reverse = {
  /** Gives the older schema to the letter, with the rows that the older program would have had. */
  readonly sql: string
  /** What only the newer schema has a place for: its name in the plural, and `TABLE WHERE …` to find it. */
  readonly losses?: Readonly<Record<string, string>>
  /**
   * The disk space for converting a copy, as a multiple of its size, if that is less than the worst case. It is 1 if neither
   * direction rewrites or indexes a table that can be large. It is 2 if such a table only loses columns, which needs a journal.
   */
  readonly copies?: 1 | 2
}
