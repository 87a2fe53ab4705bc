// Plans entries of the tag catalogue, which give tags, tenants, sites and the like their names.
import { TAGS_MAX } from '../../ledger/index.js'
import type { TagItem } from '../rows.js'
import { detailsOf } from './details.js'
import type { PlanningState } from './types.js'
import { addVerdict, leftOut, unchangedVerdict, type Verdict } from './verdict.js'

export class TagPlanner {
  #names: Set<string> | null = null

  constructor(readonly state: PlanningState) {}

  plan(item: TagItem): Verdict {
    const { name, color, description } = item
    this.#names ??= new Set(this.state.tagNames())
    if (this.#names.has(name)) return unchangedVerdict()
    if (!this.state.hasAccessVersion) return leftOut('it needs every node upgraded')
    if (this.#names.size >= TAGS_MAX) return leftOut(`there are ${TAGS_MAX} tags already`)
    this.#names.add(name)
    const command = { type: 'tag.create', name, color, description, ...detailsOf(item) } as const
    return addVerdict({ phase: 'vrf', command })
  }
}
