// The parts of an entity kind whose tags are also counted separately, because an API lists them as a kind of their own.

import type { Image } from '../../declarations/image.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import type { EntityKind } from '../kinds.js'

export const tagSubsets = ['default-vrf-network', 'run-or-block', 'vlan', 'asn', 'site'] as const
export type TagSubset = (typeof tagSubsets)[number]

export function subsetOfNetwork(vrfId: number): TagSubset | null {
  return vrfId === DEFAULT_VRF_ID ? 'default-vrf-network' : null
}

export function subsetOfNumber(poolKind: string): TagSubset | null {
  return poolKind === 'vlan' || poolKind === 'asn' ? poolKind : null
}

/** @param name that of an entry in the tag catalogue */
export function subsetOfTag(name: string): TagSubset | null {
  return name.startsWith('site=') ? 'site' : null
}

export class TagSubsets {
  /** A deleted pool stays here, because the release of its numbers may be recorded after its deletion. */
  readonly #byPool = new Map<number, TagSubset | null>()

  addPool(id: number, kind: string): void {
    this.#byPool.set(id, subsetOfNumber(kind))
  }

  ofNumberIn(poolId: number): TagSubset | null {
    return this.#byPool.get(poolId) ?? null
  }

  /** @param image the entity's snapshot in history */
  ofImage(kind: EntityKind, image: Image): TagSubset | null {
    if (kind === 'allocation') return image.end_ip === null ? null : 'run-or-block'
    if (kind === 'network') return subsetOfNetwork(Number(image.vrf_id))
    if (kind === 'number') return this.ofNumberIn(Number(image.pool_id))
    return kind === 'tag' ? subsetOfTag(String(image.name)) : null
  }
}
