// The user's choices for interpreting an ambiguous file.
import type { DayOrder } from './cells/date-cell.js'
import type { ColumnMeaning } from './tables/header-words.js'
import type { Encoding } from './text.js'

/** `field`: import as a custom field named after the column; `none`: skip. */
export type ColumnUse = ColumnMeaning | 'field' | 'none'

/** A user's correction to a cell. `column` is the column's title as shown in the preview. */
export type CellCorrection = {
  readonly sheet: string | null
  readonly row: number
  readonly column: string
  readonly text: string
}

export type Choices = {
  /** null = auto-detect. */
  readonly encoding: Encoding | null
  /** Keyed by column title, as shown in the preview. */
  readonly columns: { readonly [header: string]: ColumnUse }
  readonly cells: readonly CellCorrection[]
  readonly dayOrder: DayOrder | null
  /** Import active DHCP leases as allocations with the same expiry. If it is null, `RowEmitter` decides. */
  readonly leases: boolean | null
  /** Create the zone of a zone file, and import its records. */
  readonly zones: boolean
  /** The names of the zones that exist. These get the records of their file without being asked for. */
  readonly zonesHere: readonly string[]
  /** The name of a zone file's zone, in lower case and without a final dot. */
  readonly origin: string | null
  /** It may name the zone too. */
  readonly fileName: string | null
  /** The addresses of the DHCP server that the file is from, such as 10.0.0.1/24. */
  readonly oldServer: readonly string[]
  /** Let our own format clear fields, also if it has none of the columns that tell so. */
  readonly clearEmpty: boolean
  /** The cluster whose export stamps count. It is null if the file is to be taken as it is, as in a restore. */
  readonly clusterUuid: string | null
  /** The name of the source that the import is a run of. */
  readonly source: string | null
  /** The time against which leases and expiry dates are checked. */
  readonly nowMs: number
}

export const noChoices: Choices = {
  encoding: null,
  columns: {},
  cells: [],
  dayOrder: null,
  leases: null,
  zones: false,
  zonesHere: [],
  origin: null,
  fileName: null,
  oldServer: [],
  clearEmpty: false,
  clusterUuid: null,
  source: null,
  nowMs: 0,
}
