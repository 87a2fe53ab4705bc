// A report's content as plain data. The caller supplies all text; nothing here is specific to networks.

export type Figure = { readonly label: string; readonly value: string }

/** A horizontal bar, coloured by its percentage. `figures` is the text to its right. */
export type Bar = { readonly label: string; readonly percent: number; readonly figures: string }

/** A pair of counts for one day. */
export type DayColumn = { readonly label: string; readonly counts: readonly [number, number] }

export type Chart =
  | { readonly kind: 'bars'; readonly title: string; readonly bars: readonly Bar[] }
  | {
      readonly kind: 'days'
      readonly title: string
      /** Labels for the two counts. */
      readonly legend: readonly [string, string]
      readonly days: readonly DayColumn[]
    }

export type Column = {
  readonly heading: string
  /** Relative width. */
  readonly weight: number
  readonly align: 'left' | 'right'
}

export type ReportDocument = {
  readonly title: string
  /** Lines below the title, such as the date and subject. */
  readonly lines: readonly string[]
  readonly summary: readonly Figure[]
  readonly charts: readonly Chart[]
  readonly tableTitle: string
  readonly columns: readonly Column[]
  /** Shown if the table has no rows. */
  readonly emptyText: string
  readonly landscape: boolean
  /** Notes below the table, e.g. that rows were omitted. */
  readonly notes: readonly string[]
  /** A warning, shown if some characters are in no font and were drawn as question marks. */
  readonly lostText: string
  /** Creation time, in ms since 1970. */
  readonly madeMs: number
}

/** Cells in the order of the columns. */
export type Row = readonly string[]
