// Turns the tenant and site that a table names into tags. A known one is found by its slug or name.
import { slugOf } from '../../lib/index.js'
import type { Item, Place } from '../rows.js'
import type { CataloguePlanner } from './catalogue.js'
import type { PlannedRow, PlanningState } from './types.js'
import { plannedRow } from './verdict.js'

export class Labels {
  /** `key=slug` → the tag. Read when first needed. */
  #tags: Map<string, string> | null = null

  /** The rows that give new tenants and sites their names. */
  readonly newRows: PlannedRow[] = []

  /** By tag, the rows that join `newRows` when the first item with that tag is planned. */
  readonly #waitingRows = new Map<string, PlannedRow>()

  constructor(
    readonly state: PlanningState,
    readonly catalogue: CataloguePlanner,
  ) {}

  /** The item with its labels among its tags. */
  tagged<Kind extends Item>(item: Kind, place: Place): Kind {
    const one: Item = item
    if (!('labels' in one) || one.labels === undefined) return item
    const tags = Object.entries(one.labels).map(([key, name]) => this.tagOf(key, name, place))
    for (const tag of tags) {
      const waiting = this.#waitingRows.get(tag)
      if (waiting !== undefined)
        this.newRows.push({ ...waiting, row: place.row, sheet: place.sheet })
      this.#waitingRows.delete(tag)
    }
    if (one.type !== 'reservation') return { ...item, tags: [...(one.tags ?? []), ...tags] }
    const { details } = one
    return details ? { ...item, details: { ...details, tags: [...details.tags, ...tags] } } : item
  }

  tagOf(key: string, name: string, place: Place): string {
    return this.#find(key, name) ?? this.#add(key, name, place)
  }

  isSameSite(one: string | null, other: string | null): boolean {
    const keyOf = (name: string | null): string | null =>
      name && (this.#find('site', name) ?? slugOf(name))
    return keyOf(one) === keyOf(other)
  }

  #find(key: string, name: string): string | undefined {
    this.#tags ??= this.#known()
    return this.#tags.get(`${key}=${slugOf(name)}`)
  }

  /** As from a running NetBox, the tag has the slug and the catalogue the name. Failing that, the tag has the name. */
  #add(key: string, name: string, { row, sheet }: Place): string {
    const slug = `${key}=${slugOf(name)}`
    let tag = `${key}=${name}`
    if (tag !== slug && /=\w[-\w]*$/.test(slug) && !this.state.needsGrants) {
      const item = { type: 'tag', name: slug, title: name, color: null, description: null } as const
      const verdict = this.catalogue.tag(item)
      if (verdict.step !== null) {
        this.#waitingRows.set(
          slug,
          plannedRow({ row, sheet, item, notes: [], cells: null }, verdict),
        )
        tag = slug
      }
    }
    this.#tags?.set(slug, tag)
    return tag
  }

  #known(): Map<string, string> {
    const tags = new Map<string, string>()
    const known = this.state.knownTags()
    // A slug counts more than a name.
    for (const isByName of [false, true])
      for (const { tag, title } of known) {
        const [, key, value] = /^(tenant|site)=(.+)/.exec(tag) ?? []
        const name = isByName ? title : value
        if (key && name && !tags.has(`${key}=${slugOf(name)}`))
          tags.set(`${key}=${slugOf(name)}`, tag)
      }
    return tags
  }
}
