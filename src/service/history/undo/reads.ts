// Reads for an undo: the changes of one revision, and the network that a reserved address is in by now.
import { type Change, currentVrfId, type NetworkLookup } from '../../../ledger/index.js'
import type { View } from '../../view.js'
import type { NetChange } from './steps.js'

/** Small, as most log entries have few changes, and the rest of the last page is read in vain. */
const PAGE_ROWS = 32

/** What history has kept of one log entry, in order. */
export function retainedChangesOf(view: View, revision: number): readonly Change[] {
  return [...iterateChangesOf(view, revision)]
}

/** Pruning removes it after the revision's other changes. */
export function lastChangeOf({ reads }: View, revision: number): Change | null {
  const [last] = reads.changesBefore({ revision: revision + 1, n: 0 }, 1)
  return last?.revision === revision ? last : null
}

/**
 * Like `retainedChangesOf`, but reads page by page, so that the caller can pause.
 * @param count the number of changes if it is known, which saves reading those of later revisions
 */
export function* iterateChangesOf(
  view: View,
  revision: number,
  count: number = PAGE_ROWS,
): Generator<Change> {
  const pageRows = Math.min(PAGE_ROWS, count + 1)
  // `n: -1` is the position just before the revision's first change.
  for (let n = -1; ;) {
    const page = view.reads.changesAfter({ revision, n }, pageRows)
    yield* page.filter(row => row.revision === revision)
    const last = page.at(pageRows - 1)
    if (last?.revision !== revision) return
    n = last.n
  }
}

/** The latest revisions that undid the action or a part of it, without those that were undone in turn. */
export function standingUndosOf({ reads }: View, firstRevision: number, limit: number): number[] {
  return reads.actions
    .undosOf(firstRevision, { limit })
    .filter(undo => reads.actions.undosOf(undo.firstRevision, { limit: 1 }).length === 0)
    .map(({ id }) => id)
}

/**
 * Returns a function that finds the id of the network that contains a reservation's address now. If there is none, it
 * gives the former network, for the step's refusal to name. It gives null if history does not tell the VRF.
 */
export function reservationLocator(view: View): (reservation: NetChange) => number | null {
  const { reads } = view
  const lookup = lookupOf(view)
  return ({ id, revision, after }) => {
    const reservation = reads.reservation(id)
    const networkId = reservation?.networkId ?? Number(after?.network_id)
    if (reservation === null || reservation.status === 'active') return networkId
    const { family, first: value } = reservation
    const vrfId = currentVrfId(lookup, { ...reservation, networkId, revision })
    if (vrfId === null) return null
    return reads.networkAt(vrfId, { family, value })?.id ?? networkId
  }
}

export function lookupOf(view: View): NetworkLookup {
  const { reads } = view
  const cache = new Map<number, readonly Change[] | null>()
  return {
    vrfs: reads.vrfs(),
    network: id => reads.network(id),
    surroundings: (vrfId, cidr) => reads.surroundings(vrfId, cidr, 0),
    networkChangesOf: revision => {
      if (!cache.has(revision)) {
        const all = retainedChangesOf(view, revision)
        cache.set(
          revision,
          all[0]?.n === 0 ? all.filter(({ entity }) => entity === 'network') : null,
        )
      }
      return cache.get(revision) ?? null
    },
  }
}
