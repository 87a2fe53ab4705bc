// Decides which objects of an action belong together, so that an undo which skips one of them skips them all.
import type { CustomFields, Image } from '../../../../ledger/index.js'
import { valueAt } from '../../../../lib/index.js'
import type { NetChange } from '../steps.js'
import { objectKeyOf } from './chains.js'

/** Sets of keys, which stand for objects and for what objects share, such as an address. */
export class Belonging {
  readonly #parents = new Map<string, string>()
  /** For each host name, the keys of its IPv4 and of its IPv6 addresses. */
  readonly #hosts = new Map<string, [string[], string[]]>()

  /**
   * @param changes those of one revision
   * @param isIndivisible whether the revision's steps work only together
   */
  add(changes: readonly NetChange[], isIndivisible: boolean): void {
    const isWhole = isIndivisible || !areIndependent(changes)
    for (const [index, change] of changes.entries()) {
      const key = objectKeyOf(change)
      for (const shared of sharedKeysOf(change)) this.#join(key, shared)
      const previous = changes[index - 1]
      if (previous !== undefined && (isWhole || areNamelessPair(previous, change)))
        this.#join(key, objectKeyOf(previous))
      for (const image of change.entity === 'allocation' ? imagesOf(change) : [])
        if (image.hostname) this.#addToHost(key, image)
    }
  }

  /** Objects that belong together have the same key. Call it after the last `add`. */
  groupKeyOf(change: Pick<NetChange, 'entity' | 'id'>): string {
    for (const [v4, v6] of this.#hosts.values())
      if (v4.length > 0 && v6.length > 0)
        for (const key of [...v4, ...v6]) this.#join(key, v4[0] as string)
    this.#hosts.clear()
    return this.#rootOf(objectKeyOf(change))
  }

  #addToHost(key: string, image: Image): void {
    valueAt(this.#hosts, String(image.hostname), [[], []])[isIpv6(image) ? 1 : 0].push(key)
  }

  #join(key: string, other: string): void {
    const [root, otherRoot] = [this.#rootOf(key), this.#rootOf(other)]
    if (root !== otherRoot) this.#parents.set(root, otherRoot)
  }

  #rootOf(key: string): string {
    const path: string[] = []
    let root = key
    for (let next = this.#parents.get(root); next !== undefined; next = this.#parents.get(root)) {
      path.push(root)
      root = next
    }
    for (const passed of path) this.#parents.set(passed, root)
    return root
  }
}

/**
 * A revision that changed different kinds of object is taken to have had one purpose, such as a VRF with its route
 * target. The exception is a list of single addresses, some of which were reserved.
 */
function areIndependent(changes: readonly NetChange[]): boolean {
  const isSingleAddress = ({ entity, before, after }: NetChange): boolean => {
    const image = after ?? before
    return (entity === 'allocation' || entity === 'reservation') && !image?.end_ip && !image?.cidr
  }
  return (
    changes.every(({ entity }) => entity === changes[0]?.entity) || changes.every(isSingleAddress)
  )
}

/** The keys that the object shares with those which it replaces or refers to. */
function sharedKeysOf(change: NetChange): string[] {
  const { entity, before, after } = change
  const keys = imagesOf(change).flatMap(image => placeKeysOf(entity, image))
  if (entity !== 'allocation') return keys
  for (const field of ['moved_from', 'moved_to'])
    if (after?.[field] !== undefined && after[field] !== before?.[field])
      keys.push(`address ${after[`${field}_vrf_id`]} ${after[field]}`)
  const links = [before, after].map(natInsideOf)
  const changedLinks = links[0] === links[1] ? [] : links.filter(id => id !== undefined)
  return [...keys, ...changedLinks.map(id => objectKeyOf({ entity, id: Number(id) }))]
}

function placeKeysOf(entity: NetChange['entity'], image: Image): string[] {
  const inNetwork = `place ${image.network_id} ${image.ip ?? image.cidr}`
  if (entity === 'allocation') return [inNetwork, `address ${image.vrf_id} ${image.ip}`]
  if (entity === 'reservation') return [inNetwork]
  if (entity === 'number') return [`value ${image.pool_id} ${image.value}`]
  return entity === 'record' ? [`name ${image.name}`] : []
}

/** The two addresses of a dual-stack host are allocated one after the other. */
function areNamelessPair(one: NetChange, other: NetChange): boolean {
  const isNewAndNameless = ({ entity, before, after }: NetChange): boolean =>
    entity === 'allocation' && before === null && !after?.hostname
  return (
    isNewAndNameless(one) && isNewAndNameless(other) && isIpv6(one.after) !== isIpv6(other.after)
  )
}

function imagesOf({ before, after }: NetChange): Image[] {
  return [before, after].filter(image => image !== null)
}

function natInsideOf(image: Image | null): unknown {
  return (image?.custom_fields as CustomFields | undefined)?.nat_inside
}

function isIpv6(image: Image | null): boolean {
  return String(image?.ip).includes(':')
}
