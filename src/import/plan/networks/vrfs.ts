// Plans VRFs. No two have the same name or the same route distinguisher.

import { vrfEntry } from '../../../export/index.js'
import { canonicalRouteValue, rdIn, storedFieldsOf } from '../../../lib/index.js'
import { type Clause, clause, uncoded } from '../../clauses/clause.js'
import type { PackedRows } from '../../packed-rows.js'
import type { Fields, ItemRow, VrfItem } from '../../rows.js'
import { detailsOf } from '../details.js'
import { entryFields } from '../entry-fields.js'
import type { Merger } from '../merger.js'
import type { PlannedRow, PlanningState } from '../types.js'
import { addVerdict, plannedRow, refused, type Verdict, withNote } from '../verdict.js'
import { VrfNames } from './vrf-names.js'

const NOTES_MAX = 20

export class VrfPlanner {
  /** On the file as a whole. */
  readonly notes: Clause[] = []
  readonly #names: VrfNames
  readonly #newNames = new Set<string>()
  /** The VRFs that have rows of their own. These are different ones, however alike their names are. */
  readonly #listed = new Set<string>()
  /** The file's name → the name here. */
  readonly #namesHere = new Map<string, string>()
  /** The file's name → why it means no single VRF. */
  readonly faults = new Map<string, Clause>()

  constructor(
    readonly state: PlanningState,
    readonly merger: Merger,
    readonly defaultName: string,
  ) {
    this.#names = new VrfNames(state)
  }

  *list(rows: PackedRows): Generator<null> {
    for (const [, { item }] of rows.ofType('vrf')) {
      this.#listed.add((item as VrfItem).name)
      yield null
    }
  }

  /** `plant (65000:7)` says what `65000:7` means, also in the rows above it. */
  *learnRds(rows: PackedRows): Generator<null> {
    for (const [, { item }] of rows.ofType('network')) {
      if (item.type === 'network' && item.vrf?.endsWith(')')) this.nameHere(item.vrf)
      yield null
    }
  }

  nameHere(name: string | null): string {
    const text = name ?? this.defaultName
    return this.#namesHere.get(text) ?? this.#choose(text, this.#names.resolve(text))
  }

  plan(item: VrfItem): Verdict {
    if (item.name === '') return refused(uncoded('it has no name'))
    const rd = rdIn(item.customFields)
    const isOther = item.isKnownByRd && areDifferentRds(rd, this.state.rdOfVrf(item.name))
    if (isOther) this.#namesHere.set(item.name, `${item.name} (${rd})`)
    const name =
      this.#namesHere.get(item.name) ?? this.#choose(item.name, this.#alike(item.name, rd))
    const note = isOther ? clause('row-vrf-renamed', { name, other: item.name }) : null
    const fault = this.faults.get(name)
    if (fault !== undefined) return refused(fault)
    const repeated = this.merger.repeated(
      entryFields.vrf,
      `vrf ${name}`,
      respelled(item, comparable),
    )
    if (repeated !== null) return repeated
    const storedRd = this.#names.rds.get(name) ?? null
    const keepsRd = rd === null || (storedRd !== null && !areDifferentRds(rd, storedRd))
    const holder = keepsRd ? null : this.#names.withRd(rd)
    if (holder !== null) return refused(clause('row-rd-taken', { name: holder, rd: `${rd}` }))
    const known = this.state.vrf(name)
    if (known !== null) {
      // In another program's file, another rd may mean another VRF.
      const mayChange = item.own !== undefined || keepsRd
      const target = { type: 'vrf.update', id: known.id, ifRevision: null } as const
      const wanted = spelledAsStored(item, known.details?.customFields ?? {})
      const verdict = this.merger.verdict(entryFields.vrf, vrfEntry(known), wanted, {
        step: mayChange ? set => ({ phase: 'vrf', command: { ...target, set } }) : null,
      })
      if (verdict.changes?.some(({ field }) => field === 'rd')) this.#names.add(name, rd)
      return withNote(verdict, note)
    }
    this.#names.add(name, rd)
    return this.#create({ ...item, name }, note)
  }

  /** A row for the VRF, if it must be created. */
  missing({ row, sheet }: ItemRow, name: string): PlannedRow[] {
    if (this.#newNames.has(name) || this.state.hasVrf(name)) return []
    const rd = this.#names.rds.get(name)
    const item: VrfItem = { type: 'vrf', name, description: null, customFields: rd ? { rd } : {} }
    const verdict = this.#create(item, clause('row-new-vrf'))
    return [plannedRow({ row, sheet, item, notes: [], cells: null }, verdict)]
  }

  #create(item: VrfItem, reason: Clause | null): Verdict {
    const { name, description } = item
    this.#newNames.add(name)
    const command = { type: 'vrf.create', name, description, ...detailsOf(item) } as const
    return withNote(addVerdict({ phase: 'vrf', command }), reason)
  }

  /** The existing VRFs that a VRF's own row may mean. Each is matched once, so that two of the file never become one. */
  #alike(name: string, rd: string | null): string[] {
    if (this.state.hasVrf(name)) return []
    const alike = this.#names
      .alike(name)
      .filter(
        one => !this.#listed.has(one) && !areDifferentRds(rd, this.#names.rds.get(one) ?? null),
      )
    for (const one of alike) this.#listed.add(one)
    return alike
  }

  #choose(text: string, [name = text, other]: readonly string[]): string {
    if (other !== undefined)
      this.faults.set(text, clause('row-vrf-ambiguous', { text, one: name, other }))
    else if (name !== text && this.notes.length < NOTES_MAX)
      this.notes.push(clause('row-read-as-vrf', { text, name }))
    const chosen = other === undefined ? name : text
    this.#namesHere.set(text, chosen)
    return chosen
  }
}

/** false if either RD is missing. */
function areDifferentRds(one: string | null, other: string | null): boolean {
  return one !== null && other !== null && canonicalRouteValue(one) !== canonicalRouteValue(other)
}

/** One spelling for all texts that list the same RD or route targets, in any order. */
function comparable(text: string): string {
  const values = text.split(/[\s,]+/).filter(value => value !== '')
  return [...new Set(values.map(canonicalRouteValue))].sort().join(' ')
}

/** Gives the values that the VRF already has their stored spelling, so that they do not count as changes. */
function spelledAsStored(item: VrfItem, stored: Fields): VrfItem {
  return respelled(item, (text, name) => {
    const old = stored[name]
    return typeof old === 'string' && comparable(old) === comparable(text) ? old : text
  })
}

function respelled(item: VrfItem, spell: (text: string, name: string) => string): VrfItem {
  const customFields = { ...item.customFields }
  for (const name of Object.keys(storedFieldsOf.vrf)) {
    const text = customFields[name]
    if (typeof text === 'string') customFields[name] = spell(text, name)
  }
  return { ...item, customFields }
}
