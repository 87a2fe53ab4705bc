// What the holders of live allocations have requested. Part of the slow reference model that the ledger is compared with.
import type { Allocation } from '../../src/ledger/index.js'

export type Remembered = {
  readonly networkIds: readonly number[]
  /** False if the holder got its allocation without a request, as in a restore. */
  readonly isTraced: boolean
  /** null if the holder needs the address for good. */
  readonly leaseMs: number | null
}

const UNKNOWN: Remembered = { networkIds: [], isTraced: false, leaseMs: null }

/** Never changes, so that a rollback only has to keep the old object. */
export class HolderMemory {
  constructor(
    private readonly all: readonly (readonly [id: number, name: string, Remembered])[] = [],
  ) {}

  of({ id }: Allocation, name: string): Remembered {
    return this.all.find(one => one[0] === id && one[1] === name)?.[2] ?? UNKNOWN
  }

  with(allocation: Allocation, name: string, set: Partial<Remembered>): HolderMemory {
    const others = this.all.filter(one => one[0] !== allocation.id || one[1] !== name)
    const memory = { ...this.of(allocation, name), ...set }
    return new HolderMemory([...others, [allocation.id, name, memory]])
  }

  /** A network leads to at most one allocation of a holder. */
  naming(allocation: Allocation, name: string, networkId: number): HolderMemory {
    if (this.all.some(one => one[1] === name && one[2].networkIds.includes(networkId))) return this
    const networkIds = [...this.of(allocation, name).networkIds, networkId]
    return this.with(allocation, name, { networkIds })
  }

  /** Without a known first request, a holder remembers each network that its allocation leaves. */
  leaving(old: Allocation): HolderMemory {
    return (old.holders ?? [])
      .filter(name => !this.of(old, name).isTraced)
      .reduce<HolderMemory>((memory, name) => memory.naming(old, name, old.networkId), this)
  }

  after(old: Allocation, now: Allocation): HolderMemory {
    const names = now.status === 'allocated' ? (now.holders ?? []) : []
    const hasLeft = old.status === 'allocated' && old.networkId !== now.networkId
    const { all } = hasLeft ? this.leaving(old) : this
    return new HolderMemory(all.filter(([id, name]) => id !== now.id || names.includes(name)))
  }
}
