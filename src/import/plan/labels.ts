// Turns the tenant and site that a table names into tags. A known one is found by its slug or name.
import { labelSlugOf } from '../../ledger/index.js'
import { slugOf, tagValue } from '../../lib/index.js'
import type { Item, Place } from '../rows.js'
import type { CataloguePlanner } from './catalogue.js'
import type { PlannedRow, PlanningState } from './types.js'
import { plannedRow } from './verdict.js'

export class Labels {
  /** `key=slug` → the tag. Read when first needed. */
  #tags: Map<string, string> | null = null

  /** Like `#tags`, for the slugs that NetBox would make. It has null for a slug that several labels share. */
  readonly #byNetboxSlug = new Map<string, string | null>()

  /** The rows that give new tenants and sites their names. */
  readonly newRows: PlannedRow[] = []

  /** By tag, the rows that join `newRows` when the first item with that tag is planned. */
  readonly #waitingRows = new Map<string, PlannedRow>()

  constructor(
    readonly state: PlanningState,
    readonly catalogue: CataloguePlanner,
    /** Gets each site that the file names, as a column or as a tag. */
    readonly siteNames: Set<string>,
  ) {}

  /** The item with its labels among its tags. */
  tagged<Kind extends Item>(item: Kind, place: Place): Kind {
    const one: Item = item
    this.#noteSite(one)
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
      name && (this.#find('site', name) ?? labelSlugOf(name))
    return keyOf(one) === keyOf(other)
  }

  #noteSite(item: Item): void {
    const tags = item.type === 'reservation' ? item.details?.tags : 'tags' in item ? item.tags : []
    const column = 'labels' in item ? item.labels?.site : undefined
    const name = column ?? tagValue(tags ?? [], 'site')
    if (name !== null) this.siteNames.add(name)
  }

  #find(key: string, name: string): string | undefined {
    this.#tags ??= this.#known()
    return (
      this.#tags.get(`${key}=${labelSlugOf(name)}`) ??
      this.#byNetboxSlug.get(`${key}=${name}`) ??
      undefined
    )
  }

  /** As from a running NetBox, the tag has the slug and the catalogue the name. Failing that, the tag has the name. */
  #add(key: string, name: string, { row, sheet }: Place): string {
    const slug = `${key}=${labelSlugOf(name)}`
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
    const add = (tag: string, title?: string | null): void => {
      const [, key, value = ''] = /^(tenant|site)=(.+)/.exec(tag) ?? []
      if (key === undefined) return
      const slug = `${key}=${labelSlugOf(title ?? value)}`
      if (!tags.has(slug)) tags.set(slug, tag)
      const netboxSlug = `${key}=${slugOf(value)}`
      const earlier = this.#byNetboxSlug.get(netboxSlug)
      if (earlier === undefined) this.#byNetboxSlug.set(netboxSlug, tag)
      else if (earlier !== tags.get(slug)) this.#byNetboxSlug.set(netboxSlug, null)
    }
    // A defined slug counts more than a defined name, and both count more than a tag that merely looks like them.
    const defined = known.filter(({ title }) => title)
    for (const { tag } of defined) add(tag)
    for (const { tag, title } of defined) add(tag, title)
    for (const { tag } of known) add(tag)
    return tags
  }
}
