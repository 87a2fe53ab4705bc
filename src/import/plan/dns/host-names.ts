// Which name a static address has when several files of a site name it. The order of the files must not matter, so the
// stronger source wins. A name that was in DNS, or was meant to be, stays there as a record.
import {
  type Allocation,
  type ClaimEditStep,
  missingFrom,
  type NameSource,
  type PublishedRecord,
  withBothRecords,
} from '../../../ledger/index.js'
import { type Clause, clause, isClause } from '../../clauses/clause.js'
import type { AddressItem, ItemRow } from '../../rows.js'
import type { DynamicAddresses } from '../addresses/dynamic-addresses.js'
import { isSameName } from '../comparison.js'
import type { FieldChange, MergeMode, PlannedRow } from '../types.js'
import { changeVerdict } from '../verdict.js'
import { markOf, type PlannedZones } from './planned-zones.js'

/** Plans the row as that of any other file. */
export type PlanAsUsual = (item: AddressItem) => Iterable<PlannedRow>
export type Meeting = {
  readonly parsed: ItemRow
  readonly vrf: string
  readonly item: AddressItem & { readonly nameFrom: NameSource }
  readonly stored: Allocation
  readonly plan: PlanAsUsual
}

const RANKS: { readonly [Source in NameSource]: number } = { label: 1, hosts: 2, zone: 3, sent: 4 }
/** Of a name that only a reverse zone gives. */
const PTR_RANK = 0
export const SECOND_NAME = clause('row-second-name')

export const isFixedAddress = ({ nameFrom }: Pick<AddressItem, 'nameFrom'>): boolean =>
  nameFrom === 'label' || nameFrom === 'sent'

/** Whether a forward zone's name is stronger than the one that the host has. */
export function yieldsToZone(host: Allocation | null): boolean {
  const source = host?.details?.nameFrom
  return source !== undefined && RANKS[source] < RANKS.zone
}

export class HostNames {
  readonly zones: PlannedZones

  constructor(
    readonly dynamic: DynamicAddresses,
    readonly mode: MergeMode,
  ) {
    this.zones = dynamic.clients.zones
  }

  *plan(meeting: Meeting): Generator<PlannedRow> {
    const { item, stored, plan } = meeting
    const source = stored.details?.nameFrom
    if (source === undefined) return yield* this.#planUnmarked(meeting)
    const rank = item.customFields.dns_only === 'ptr' ? PTR_RANK : RANKS[item.nameFrom]
    const storedRank = markOf(stored) === 'ptr' ? PTR_RANK : RANKS[source]
    const isOtherDevice = (item.mac ?? stored.details?.mac) !== (stored.details?.mac ?? item.mac)
    // A corrected configuration may have begun or ceased to send its names.
    const isSameFile =
      rank === storedRank || (isFixedAddress(item) && isFixedAddress({ nameFrom: source }))
    if (isSameFile || isOtherDevice) {
      for (const row of plan(item)) yield keepingSource(row, stored, item.nameFrom)
      return
    }
    const mayRename = item.hostname !== null && (this.mode !== 'keep' || isFixedAddress(item))
    if (rank > storedRank && mayRename) yield* this.#rename(meeting)
    else yield* this.#keepName(meeting)
  }

  /** Somebody has edited it, or it is older than the marks. An import then never takes a zone's name away. */
  *#planUnmarked(meeting: Meeting): Generator<PlannedRow> {
    const { item, stored, plan } = meeting
    const hasZonesName = !stored.details?.mac || stored.hostname?.includes('.')
    const isPublished = this.zones.publishedBy(stored).length > 0
    if (isFixedAddress(item) && hasZonesName && isPublished && stored.holders === undefined)
      return yield* this.#keepName(meeting)
    yield* plan(item)
  }

  *#keepName({ parsed, item, stored, plan }: Meeting): Generator<PlannedRow> {
    const here = stored.hostname ?? ''
    const imported = item.hostname ?? here
    const differs = !isSameName(here, imported)
    const notes = differs ? [whyNameStays(item, here, imported)] : []
    for (const row of plan(withoutName(item, stored)))
      yield { ...keepingSource(row, stored, null), reason: [...row.reason, ...notes] }
    if (item.nameFrom !== 'hosts') return
    const wanted = this.zones.publishedBy({ ...stored, hostname: imported, details: null })
    const missing = missingFrom(this.zones.publishedBy(stored).map(withoutTtl), wanted)
    const addresses = missing.filter(({ type }) => type !== 'PTR')
    yield* this.dynamic.keep(parsed, addresses, SECOND_NAME)
  }

  *#rename({ parsed, vrf, item, stored, plan }: Meeting): Generator<PlannedRow> {
    const { hostname } = item
    const isPtrOnly = markOf(stored) === 'ptr'
    // As in the other order, where the reverse zone confirms the name.
    const isConfirmed =
      isPtrOnly && item.nameFrom === 'hosts' && isSameName(stored.hostname ?? '', hostname ?? '')
    const nameFrom = isConfirmed ? 'zone' : item.nameFrom
    const renamed = { ...(isPtrOnly ? withBothRecords(stored) : stored), hostname }
    const answers = stored.details?.nameFrom === 'label' ? [] : this.dynamic.answersOf(vrf, stored)
    const lost = missingFrom(this.zones.publishedBy(renamed), answers)
    const changes: FieldChange[] = []
    if (hostname !== stored.hostname)
      changes.push({ field: 'hostname', from: stored.hostname, to: hostname ?? '' })
    if (isPtrOnly) changes.push({ field: 'dns_only', from: 'ptr', to: '' })
    const set = { hostname, nameFrom, ...(isPtrOnly && { customFields: { dns_only: null } }) }
    for (const row of plan(withoutName(item, stored))) {
      if (row.result === 'refused') return yield row
      yield withEdit(row, stored, set, changes)
    }
    yield* this.dynamic.keep(parsed, lost, SECOND_NAME)
  }
}

const withoutTtl = ({ ttl: _, ...record }: PublishedRecord): PublishedRecord => record

/** A row with another name would be taken for another device's. */
function withoutName(item: AddressItem, stored: Allocation): AddressItem {
  const getsMac = isFixedAddress(item) && !stored.details?.mac
  return { ...item, hostname: null, ...(getsMac && { alwaysFills: true }) }
}

/** A take-over lists a difference of a name that was sent. */
function whyNameStays({ nameFrom }: AddressItem, stored: string, imported: string): Clause {
  return nameFrom === 'sent'
    ? clause('row-differs', { field: 'hostname', stored, imported })
    : clause('row-name-stays', { stored, imported })
}

/** Any other edit would take the mark away. @param source that of a new name, if the row gives one */
export function keepingSource(
  row: PlannedRow,
  stored: Allocation,
  source: NameSource | null,
): PlannedRow {
  const command = row.step?.command
  if (command?.type !== 'allocation.update') return row
  const nameFrom = (command.set.hostname && source) || stored.details?.nameFrom
  if (nameFrom === undefined) return row
  const set = { ...command.set, nameFrom }
  return { ...row, step: { phase: 'address', command: { ...command, set } } }
}

/** Adds to the row's edit, as a thing gets only one step. */
function withEdit(
  row: PlannedRow,
  { id }: Allocation,
  more: ClaimEditStep['set'],
  moreChanges: readonly FieldChange[],
): PlannedRow {
  const bare: ClaimEditStep = { type: 'allocation.update', id, ifRevision: null, set: {} }
  const edit = row.step?.command.type === 'allocation.update' ? row.step.command : bare
  const customFields = more.customFields && { ...edit.set.customFields, ...more.customFields }
  const set = { ...edit.set, ...more, ...(customFields && { customFields }) }
  const changes = [...moreChanges, ...row.changes]
  const others = row.reason.slice(row.changes.length).filter(one => !isClause(one, 'row-exists'))
  const notes = changes.length === 0 ? [clause('row-name-confirmed'), ...others] : others
  const verdict = changeVerdict({ phase: 'address', command: { ...edit, set } }, changes, notes)
  return { ...row, ...verdict, changes }
}
