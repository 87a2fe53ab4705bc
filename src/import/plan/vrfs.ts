// Plans VRFs. No two have the same name or the same route distinguisher.
import { rdIn } from '../../lib/index.js'
import type { ItemRow, VrfItem } from '../rows.js'
import { detailsOf } from './details.js'
import type { PlannedRow, PlanningState } from './types.js'
import { addVerdict, plannedRow, refused, unchangedVerdict, type Verdict } from './verdict.js'

export class VrfPlanner {
  readonly #newNames = new Set<string>()
  /** Route distinguisher → the new VRF that has it. */
  readonly #newRds = new Map<string, string>()
  /** The file's name → the name here, where another VRF has the former. */
  readonly #renamed = new Map<string, string>()

  constructor(
    readonly state: PlanningState,
    readonly defaultName: string,
  ) {}

  nameHere(name: string | null): string {
    return name === null ? this.defaultName : (this.#renamed.get(name) ?? name)
  }

  plan(item: VrfItem): Verdict {
    if (item.name === '') return refused('it has no name')
    const rd = rdIn(item.customFields)
    const isOther = item.isKnownByRd && rd !== null && (this.state.rdOfVrf(item.name) ?? rd) !== rd
    if (isOther) this.#renamed.set(item.name, `${item.name} (${rd})`)
    const name = this.nameHere(item.name)
    const note = isOther ? `it is ${name} here, as ${item.name} has another rd` : null
    if (this.state.hasVrf(name)) return unchangedVerdict(note)
    if (this.#newNames.has(name)) return unchangedVerdict('the file has it twice')
    const holder = rd === null ? null : (this.#newRds.get(rd) ?? this.state.vrfWithRd(rd))
    if (holder !== null) return refused(`the VRF ${holder} has its rd ${rd}`)
    this.#newNames.add(name)
    if (rd !== null) this.#newRds.set(rd, name)
    const { description } = item
    const command = { type: 'vrf.create', name, description, ...detailsOf(item) } as const
    return addVerdict({ phase: 'vrf', command }, note)
  }

  /** A row for the VRF, if it must be created. */
  missing({ row, sheet }: ItemRow, name: string): PlannedRow[] {
    if (this.#newNames.has(name) || this.state.hasVrf(name)) return []
    const item: VrfItem = { type: 'vrf', name, description: null }
    const verdict = { ...this.plan(item), reason: 'there is no VRF of that name yet' }
    return [plannedRow({ row, sheet, item, notes: [], cells: null }, verdict)]
  }
}
