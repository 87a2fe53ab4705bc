// Plans the records of zones. The records of one name and type are a set, which has one TTL.
import {
  type Command,
  type DnsRecord,
  readRecord,
  recordText,
  recordTypeOf,
  type Zone,
  zoneNameOf,
} from '../../../ledger/index.js'
import { isFailure } from '../../../lib/index.js'
import { excerptOf } from '../../cells/field-limits.js'
import { type Clause, clause, uncoded } from '../../clauses/clause.js'
import type { ItemRow, RecordItem } from '../../rows.js'
import { gives, spares } from '../../tables/export-row-fields.js'
import { NOT_CLEARED } from '../comparison.js'
import { entryFields } from '../entry-fields.js'
import type { Merger } from '../merger.js'
import type { PlannedRow } from '../types.js'
import {
  addVerdict,
  changeVerdict,
  leftOut,
  plannedRow,
  refused,
  unchangedVerdict,
  type Verdict,
  withNote,
} from '../verdict.js'
import { type PlannedZones, refusedFor } from './planned-zones.js'

type Terms = Pick<DnsRecord, 'name' | 'type' | 'data' | 'strings'>

/** A row for a record that the file's row has led to. */
export function recordRow(parsed: ItemRow, record: Terms, verdict: Verdict): PlannedRow {
  const { name: fullName, type: recordType, data } = record
  const item = { type: 'record', zone: '', fullName, recordType, data, ttl: null } as const
  return plannedRow({ ...parsed, item, notes: [] }, verdict)
}

export function ttlDiffers(stored: number, imported: number): Verdict {
  return leftOut(clause('row-exists'), clause('row-differs', { field: 'ttl', stored, imported }))
}

export class RecordPlanner {
  /** The ids of the stored records that the file has too. */
  readonly inFile = new Set<number>()
  /** Name, type and data → the first row that has it. */
  readonly #rows = new Map<string, number>()
  /** Name and type → the TTL that a row has given the set; null is the zone's. */
  readonly #ttls = new Map<string, number | null>()
  readonly #types = new Set<string>()

  constructor(
    readonly zones: PlannedZones,
    readonly merger: Merger,
  ) {}

  /** Whether a row so far has a record of that name and type. */
  has(name: string, type: string): boolean {
    return this.#types.has(`${name} ${type}`)
  }

  /** @returns its row, after one that changes the TTL of its set if that is needed */
  plan(parsed: ItemRow, item: RecordItem): PlannedRow[] {
    const row = (verdict: Verdict) => plannedRow({ ...parsed, item }, verdict)
    const read = this.#read(item)
    if ('result' in read) return [row(read)]
    const { zone, command, record } = read
    const [text, setKey] = [recordText(record), `${record.name} ${record.type}`]
    const firstRow = this.#rows.get(`${record.name} ${text}`)
    if (firstRow !== undefined)
      return [row(unchangedVerdict(clause('row-row-has-it', { row: firstRow })))]
    this.#types.add(setKey)
    const named = this.zones.recordsAt(zone, record.name)
    const stored = named.same(record)
    // A zone file gives every TTL; only one that differs from the zone's is kept.
    const ttl = !item.own && item.ttl === zone.ttl ? null : item.ttl
    const member = stored ?? named.firstOf(record.type)
    const ofSet = member && this.#retimed(zone, member, item, ttl, member === stored)
    if (stored !== undefined) {
      this.inFile.add(stored.id)
      return [row(ofSet ?? this.#unchanged(zone, item))]
    }
    this.#rows.set(`${record.name} ${text}`, parsed.row)
    if (member !== undefined) {
      const added = addVerdict({ phase: 'address', command })
      if (ofSet?.step) return [recordRow(parsed, member, ofSet), row(added)]
      return [row({ ...added, reason: ofSet?.reason.slice(1) ?? [] })]
    }
    return [row(this.#addToNewSet(command, setKey, ttl))]
  }

  #read(
    item: RecordItem,
  ): Verdict | { zone: Zone; command: Command<'record.create'>; record: Terms } {
    const { planned } = this.zones
    const zone = planned.byName(zoneNameOf(item.zone) ?? '')
    if (zone === null) return refused(clause('row-no-zone', { name: excerptOf(item.zone) }))
    const lower = item.isAbsolute && planned.longestFor(item.fullName.toLowerCase())
    if (lower && lower.id !== zone.id)
      return leftOut(uncoded(`the zone ${lower.name} is here, and answers for that name`))
    const { data, strings } = item
    const recordType = recordTypeOf(item.recordType)
    if (recordType === null) return refused(clause('row-record-type'))
    const command = {
      ...({ type: 'record.create', zone: zone.name } as const),
      name: item.isAbsolute ? `${item.fullName}.` : item.fullName,
      recordType,
      ...(strings === undefined ? { data } : { data: '', strings }),
    }
    const record = readRecord(planned, zone, command)
    if (isFailure(record)) return refusedFor(record.refusal)
    // In an export, `data` is what the strings say together. An edit of one alone leaves open which is meant.
    if (item.own && strings !== undefined && data !== '' && data !== record.data)
      return refused(uncoded('its data and its strings differ; empty one of them'))
    const { strings: _, ...plain } = { ...command, data: record.data, strings }
    const shortest = strings !== undefined && record.strings === undefined ? plain : command
    return { zone, command: shortest, record }
  }

  #addToNewSet(command: Command<'record.create'>, setKey: string, ttl: number | null): Verdict {
    const step = { phase: 'address', command } as const
    if (this.#ttls.has(setKey)) return withNote(addVerdict(step), this.#secondTtl(setKey, ttl))
    this.#ttls.set(setKey, ttl)
    if (ttl === null) return addVerdict(step)
    return addVerdict({ phase: 'address', command: { ...command, ttl } })
  }

  /**
   * @param ttl as it would be stored
   * @param isStored whether the row is that of the stored record, and not of a new one in its set
   * @returns null if the set of the stored record needs no change
   */
  #retimed(
    zone: Zone,
    stored: DnsRecord,
    item: RecordItem,
    ttl: number | null,
    isStored: boolean,
  ): Verdict | null {
    const [from, to] = [stored.ttl ?? zone.ttl, ttl ?? zone.ttl]
    const isSame = item.own
      ? !gives(item, 'ttl') || ttl === (stored.ttl ?? null)
      : item.ttl === null || from === to
    if (isSame) return null
    // A new record joins its set, and takes the TTL that the set has now.
    const conflict = item.own?.conflict
    if (conflict) return isStored ? refused(...conflict) : ttlDiffers(from, to)
    if (this.merger.mode === 'overwrite' && spares(item, 'ttl')) {
      const kept = clause('row-empty-in-file', { field: 'ttl', stored: `${from}` })
      return leftOut(clause('row-exists'), kept, NOT_CLEARED)
    }
    const setKey = `${stored.name} ${stored.type}`
    if (this.#ttls.has(setKey)) {
      const note = this.#secondTtl(setKey, ttl)
      return note && leftOut(clause('row-exists'), note)
    }
    const isFilled = item.own && this.merger.mode === 'fill' && stored.ttl === undefined
    if (this.merger.mode !== 'overwrite' && !isFilled) return ttlDiffers(from, to)
    this.#ttls.set(setKey, ttl)
    const target = { type: 'record.update', zone: zone.name, id: stored.id } as const
    // Before any record is added to the set, so that an undo finds those as they were made.
    const step = { phase: 'vrf', command: { ...target, ifRevision: null, set: { ttl } } } as const
    const change = { field: 'ttl', from: `${from}`, to: item.ttl === null ? '' : `${to}` }
    return changeVerdict(step, [change])
  }

  #secondTtl(setKey: string, ttl: number | null): Clause | null {
    if (this.#ttls.get(setKey) === ttl) return null
    return uncoded('an earlier row gives the records of this name and type another ttl')
  }

  #unchanged(zone: Zone, item: RecordItem): Verdict {
    const { state } = this.zones
    const named = item.own?.written.vrf
    const isZones = (name: string) => state.vrfIdOf(name) === zone.vrfId
    const vrf =
      named === undefined || isZones(String(named)) ? named : state.vrfNames().find(isZones)
    return this.merger.verdict(entryFields.record, { vrf }, item)
  }
}
