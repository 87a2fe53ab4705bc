// A state comparison reads only one slice of each table that grows with the history. Slices run from the newest rows to
// the oldest, so a pass over a table ends however quickly rows are added.

/** By table name, the key below which a slice starts. A table that is absent starts at its newest row. */
type SliceKeys = { readonly changes?: number; readonly [table: string]: number | undefined }

export type StateSlice = {
  /** The number of rows per table. The history gets twice as many, because an ended allocation has two changes. */
  readonly rows: number
  readonly before: SliceKeys
}

export type SliceResult = {
  readonly next: SliceKeys
  /** A position in this slice of the history, near which the hash chain is broken; null if the chain is intact. */
  readonly damagedPosition: number | null
}

/** A place in the rotation of slices. `step` counts the slices before it, which shows whether a node has missed any. */
export type SliceCursor = { readonly step: number; readonly before: SliceKeys }

/** What a node keeps on disk: its next slice, and the newest damage that it knows of in its history. */
export type SliceProgress = {
  readonly cursor: SliceCursor | null
  readonly damagedPosition: number | null
}
