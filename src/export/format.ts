// The interface of an export format: which entries it supports, and its incremental writer.
import type { Zone } from '../ledger/index.js'
import type { Entry, EntryKind } from './entry.js'
import type { Warnings } from './warnings.js'

export type ExportContext = {
  /** The kinds of entry being exported. */
  readonly kinds: readonly EntryKind[]
  /** DNS domain for unqualified host names; null = none. */
  readonly domain: string | null
  /** Log index of the exported state. */
  readonly revision: number
  /** Origin of a reverse zone file, without the trailing dot; null if not requested. */
  readonly reverseZone: string | null
  /** The zone of a zone file, if it exists here. */
  readonly servedZone: Zone | null
  readonly warnings: Warnings
}

/** The file consists of `head`, then the output of each `write`, then `end`. */
export type Writer = {
  readonly head: string
  write(entries: readonly Entry[]): string
  readonly end: string
}

export type Format = {
  readonly mediaType: string
  readonly extension: string
  readonly kinds: readonly EntryKind[]
  /** The format cannot tell VRFs apart, so it holds only one. */
  readonly isSingleVrf?: true
  /** Its reader is a DHCP server that needs free ranges or the network's settings; see `ExportSelection`. */
  readonly handsOutAddresses?: true
  /** An IPv6 address without a MAC gets those of its host's IPv4 address. */
  readonly usesHostMacs?: true
  open(context: ExportContext): Writer
}
