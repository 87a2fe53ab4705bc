// A NetBox's VLANs, AS numbers and route targets, in the pools that our NetBox API would put them in.
import {
  hiddenAsnPool,
  hiddenTargetPool,
  hiddenVlanPool,
  qualifiedPoolName,
  VID_MAX,
} from '../../../lib/index.js'
import { clause } from '../../clauses/clause.js'
import type { RowEmitter } from '../../row-emitter.js'
import type { NumberItem, VlanReference } from '../../rows.js'
import {
  commonFieldsOf,
  identityOf,
  type Lists,
  type NetboxObject,
  type Reader,
  siteOf,
  uniqueNames,
} from './netbox-objects.js'

export class NetboxNumbers {
  readonly readers: readonly Reader[]
  readonly #vlans = new Map<string, NetboxObject | null>()
  readonly #groupNames: ReadonlyMap<string, string>

  constructor(
    lists: Lists,
    readonly rows: RowEmitter,
  ) {
    const {
      'ipam/vlans': vlans = [],
      'ipam/vlan-groups': listed = [],
      'ipam/asn-ranges': ranges = [],
    } = lists
    for (const vlan of vlans)
      this.#vlans.set(keyOf(vlan), this.#vlans.has(keyOf(vlan)) ? null : vlan)
    const taken = new Set([
      hiddenAsnPool.name,
      ...vlans.map(one => hiddenVlanPool(one.site?.slug).name),
    ])
    const namesOf = (kind: string) => (pool: NetboxObject) => {
      const { slug = pool.name ?? '' } = pool
      return [slug, qualifiedPoolName(slug, siteOf(pool)?.slug ?? null, kind)]
    }
    const slugs = new Set(listed.map(({ slug }) => slug))
    const unlisted = vlans.flatMap(({ group }) => (group && !slugs.has(group.slug) ? group : []))
    const groups = [...listed, ...new Map(unlisted.map(one => [identityOf(one), one])).values()]
    this.#groupNames = uniqueNames(groups, namesOf('vlan'), taken)
    const rangeNames = uniqueNames(ranges, namesOf('asn'), taken)
    const readAsn = (object: NetboxObject, row: number) => {
      const { asn = 0 } = object
      const range = ranges.find(({ start = 1, end = 0 }) => start <= asn && asn <= end)
      const pool = (range && rangeNames.get(identityOf(range))) ?? null
      this.#number(row, object, { kind: 'asn', value: `${asn}`, pool, hiddenPool: hiddenAsnPool })
    }
    this.readers = [
      ['ipam/vlan-groups', (one, row) => this.#pool(row, one, 'vlan', this.#groupNames), groups],
      ['ipam/vlans', (one, row) => this.#vlan(row, one)],
      ['ipam/asn-ranges', (one, row) => this.#pool(row, one, 'asn', rangeNames)],
      ['ipam/asns', readAsn],
      ['ipam/route-targets', (one, row) => this.#target(row, one)],
    ]
  }

  /** A prefix has only its VLAN's id, number and name; the group and site are in the list of VLANs. */
  referenceTo(nested: NetboxObject): { readonly vlan?: VlanReference } {
    const vlan = this.#vlans.get(keyOf(nested))
    if (!vlan) return {}
    return {
      vlan: { pool: this.#poolOf(vlan), name: vlan.name ?? null, sites: [vlan.site?.slug ?? null] },
    }
  }

  #poolOf({ group, site }: NetboxObject): string {
    if (group === undefined) return hiddenVlanPool(site?.slug).name
    return this.#groupNames.get(identityOf(group)) ?? group.slug ?? ''
  }

  #pool(
    row: number,
    pool: NetboxObject,
    kind: 'vlan' | 'asn',
    names: ReadonlyMap<string, string>,
  ): void {
    const { start = pool.min_vid ?? 1, end = pool.max_vid ?? VID_MAX } = pool
    const ranges = pool.vid_ranges?.length ? pool.vid_ranges : [[start, end]]
    const [first, last] = [Math.min(...ranges.flat()), Math.max(...ranges.flat())]
    const name = names.get(identityOf(pool)) ?? ''
    const numbers = {
      kind,
      administrator: kind === 'vlan' ? name : null,
      format: null,
      first,
      last,
    }
    const notes = [
      ...(ranges.length > 1 ? [clause('row-ranges-joined', { range: `${first}-${last}` })] : []),
      ...(pool.scope && !siteOf(pool)
        ? [clause('row-scope-left-out', { name: pool.scope.name ?? '' })]
        : []),
    ]
    const labels = { name, title: pool.name ?? null, slug: pool.slug ?? name }
    this.rows.add(row, { type: 'pool', ...labels, ...numbers, ...commonFieldsOf(pool) }, notes)
  }

  #vlan(row: number, vlan: NetboxObject): void {
    const place = {
      pool: this.#poolOf(vlan),
      ...(!vlan.group && { hiddenPool: hiddenVlanPool(vlan.site?.slug) }),
    }
    this.#number(row, vlan, { kind: 'vlan', value: `${vlan.vid ?? ''}`, ...place })
  }

  #target(row: number, { name: value = '', ...target }: NetboxObject): void {
    const hiddenPool = hiddenTargetPool(value)
    if (hiddenPool !== null) this.#number(row, target, { kind: 'rt', value, hiddenPool })
    else this.rows.refuse(row, 'number', value, clause('row-not-target'))
  }

  #number(
    row: number,
    object: NetboxObject,
    number: Pick<NumberItem, 'kind' | 'value' | 'pool' | 'hiddenPool'>,
  ): void {
    const { name = null } = object
    this.rows.add(row, { type: 'number', name, owner: null, ...number, ...commonFieldsOf(object) })
  }
}

const keyOf = ({ id, vid, name }: NetboxObject) => `${id} ${vid} ${name}`
