// Summarizes all networks at a cost that depends on how many of them have changed since the last request.
import type { GroupAspect, NetworkGroup } from '../../ledger/index.js'
import type { Access } from '../access.js'
import { visitInSlices } from '../time-slicer.js'

/** A confined caller's networks are walked instead, so that the cost does not depend on those that are hidden. */
export function hasGroups({ rights }: Access): boolean {
  return !rights?.visible
}

/** Keeps a summary of each group of networks until that group changes. The caller must pass `hasGroups`. */
export class GroupSummaries<Summary> {
  readonly #kept = new WeakMap<NetworkGroup, Summary>()

  /** @param summarize may read nothing but the networks and what the aspect covers */
  constructor(
    private readonly aspect: GroupAspect,
    private readonly summarize: (group: NetworkGroup, access: Access) => Summary,
  ) {}

  /** Visits the groups in id order, in time slices. @throws the reason why the client is gone */
  visit(access: Access, visit: (summary: Summary, group: NetworkGroup) => void): Promise<void> {
    const visitGroup = (group: NetworkGroup): void => {
      if (!this.#kept.has(group)) this.#kept.set(group, this.summarize(group, access))
      visit(this.#kept.get(group) as Summary, group)
    }
    return visitInSlices(access, access.view.reads.plan.networkGroups(this.aspect), visitGroup, 1)
  }
}
