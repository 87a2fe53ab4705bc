// The hidden networks, one for each VRF and family, that hold the addresses and ranges outside every network. They are
// in no tree, so their free space also covers the real networks: whoever takes from it checks the tree first.
import type { Network, OutsideNetwork } from '../../core/entities.js'
import type { Family } from '../address/family.js'
import type { UndoList } from '../undo-list.js'
import { UndoableMap } from '../undoable-map.js'
import { makeNode, type NetworkNode } from './network-node.js'

export class OutsideNetworks {
  readonly #byId: Map<number, NetworkNode>
  readonly #byVrf: Map<string, NetworkNode>

  constructor(undo: UndoList) {
    this.#byId = new UndoableMap(undo)
    this.#byVrf = new UndoableMap(undo)
  }

  node(id: number): NetworkNode | null {
    return this.#byId.get(id) ?? null
  }

  of(vrfId: number, family: Family): NetworkNode | null {
    return this.#byVrf.get(`${vrfId}/${family}`) ?? null
  }

  /** IPv4 first. */
  ofVrf(vrfId: number): NetworkNode[] {
    return [this.of(vrfId, 4), this.of(vrfId, 6)].filter(node => node !== null)
  }

  add(stored: OutsideNetwork): NetworkNode {
    const node = makeNode(asNetwork(stored))
    this.#byId.set(stored.id, node)
    this.#byVrf.set(`${stored.vrfId}/${stored.family}`, node)
    return node
  }

  delete({ id, vrfId, family }: Network): void {
    this.#byId.delete(id)
    this.#byVrf.delete(`${vrfId}/${family}`)
  }
}

/** How many addresses and ranges it holds. Without any, it does not exist for users. */
export function countHeld(node: NetworkNode): number {
  return node.liveClaims + (node.ranges?.count ?? 0)
}

export function asNetwork(stored: OutsideNetwork): Network {
  return {
    ...stored,
    first: 0n,
    prefixLength: 0,
    description: null,
    tags: [],
    holdHours: 0,
    updatedMs: stored.createdMs,
    pool: null,
    subnet: null,
    region: null,
    allUsable: true,
    creatorId: null,
    isOutside: true,
  }
}
