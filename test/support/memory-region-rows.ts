// An in-memory RegionRows for tests. It answers from the claims and comments that its caller keeps.
import type { Allocation, Comment, HostName, RegionRows } from '../../src/ledger/index.js'

export class MemoryRegionRows implements RegionRows {
  readonly #comments: () => readonly Comment[]
  readonly #claimsOf: (networkId: number) => readonly Allocation[]

  /** @param claimsOf live and held claims directly in a network, in address order */
  constructor(
    claimsOf: (networkId: number) => readonly Allocation[],
    comments: () => readonly Comment[],
  ) {
    this.#comments = comments
    this.#claimsOf = claimsOf
  }

  commentCount(resourceType: Comment['resourceType'], resourceId: number): number {
    return this.#comments().filter(
      comment => comment.resourceType === resourceType && comment.resourceId === resourceId,
    ).length
  }

  hostNames(networkId: number): HostName[] {
    return this.#claimsOf(networkId).flatMap(({ id, hostname, kind, status }) =>
      hostname === null || kind === 'block' || status !== 'allocated' ? [] : [{ id, hostname }],
    )
  }
}
