// Decides whether a change of one address would take over the name of a host that a member may not edit.
// `HostNameRule` goes by an address's age and creator, so only existing addresses need this check, and not new ones.
import {
  type Allocation,
  type Change,
  invalid,
  keysOf,
  type Refusal,
} from '../../../ledger/index.js'
import type { Reads } from '../../../store/index.js'
import type { Access } from '../../access.js'
import { iterateChangesOf } from '../../history/undo/reads.js'
import type { View } from '../../view.js'
import type { AddressChange } from './address-forecast.js'
import { asNamesake, fullNameOf, HostNameRule, isLease, type Namesake } from './host-names.js'

/** How many addresses are read to check one name. */
const NAMESAKE_ROWS_MAX = 500
const NAME_OF_OTHERS = 'is the name of a host that you may not edit'

/** The part of an allocation's change that tells who ended it. */
type Ending = { readonly userId: number | null } | { readonly earlierRevision: number }

export class TakeoverCheck {
  readonly #rule: HostNameRule
  /** By revision and then by allocation id, because one revision can end thousands of addresses. */
  readonly #endings = new Map<number, Map<number, Ending>>()

  constructor(
    private readonly access: Access,
    private readonly userId: number,
  ) {
    this.#rule = new HostNameRule(access)
  }

  /** Yields where the caller may pause. */
  *check({ before, after, isRenamed }: AddressChange): Generator<null, Refusal | null> {
    const { reads } = this.#view
    const name = fullNameOf(after, reads)
    const changed = asNamesake(after, reads)
    const wasHostHere = !isLease(before) && before.vrfId === after.vrfId
    const hadName = wasHostHere && fullNameOf(before, reads) === name
    if (name === null || hadName || changed.isPublished) return null

    const { others, isComplete } = readNamesakes(name, after, reads)
    const representatives = this.#rule.representatives(name, [changed, ...others])
    if (!representatives.includes(changed)) return null
    const formerPrimaries = primariesOf(this.#rule.representatives(name, others))
    const primaries = primariesOf(representatives)
    const displaced = formerPrimaries.filter(one => !primaries.includes(one))
    const affected = others.length === 0 ? [] : [this.#rule.ownerAmong(others), ...displaced]
    if (!affected.every(one => this.#rule.mayEdit(this.userId, one))) {
      // Many networks have a host with a name such as `gateway`. A member may bring back such a host that they removed,
      // provided that the inventory keeps its addresses for that name.
      const changesInventory = displaced.length > 0 || primaries.includes(changed)
      const isHarmless = !isRenamed && !changesInventory && !(yield* this.#wasEndedByOther(before))
      const cure = isRenamed ? '' : ', so ask an admin or manager to make this change'
      if (!isHarmless) return invalid('hostname', name, NAME_OF_OTHERS + cure).refusal
    }
    const reason = `is used by more than ${NAMESAKE_ROWS_MAX} addresses, so only an admin or manager can set it`
    return isComplete ? null : invalid('hostname', name, reason).refusal
  }

  /** Unscoped, because the host that needs protection is usually hidden from the member. */
  get #view(): View {
    return this.access.service.internal.store
  }

  /** Also true if the audit log no longer tells who ended the address. */
  *#wasEndedByOther({ id, status, revision }: Allocation): Generator<null, boolean> {
    if (status === 'allocated') return false
    let ending = (yield* this.#endingsIn(revision)).get(id)
    while (ending !== undefined && 'earlierRevision' in ending)
      ending = (yield* this.#endingsIn(ending.earlierRevision)).get(id)
    return ending?.userId !== this.userId
  }

  *#endingsIn(revision: number): Generator<null, ReadonlyMap<number, Ending>> {
    const known = this.#endings.get(revision)
    if (known !== undefined) return known
    const endings = new Map<number, Ending>()
    for (const change of iterateChangesOf(this.#view, revision)) {
      const ending = endingOf(change)
      if (ending !== null) endings.set(change.entityId, ending)
      yield null
    }
    this.#endings.set(revision, endings)
    return endings
  }
}

/** An ended address gets a later revision when its hold ends, so that change leads back to the one before it. */
function endingOf({ entity, before, origin, revision }: Change): Ending | null {
  if (entity !== 'allocation' || before === null) return null
  if (before.status === 'allocated') return { userId: origin.userId ?? null }
  const earlierRevision = Number(before.revision)
  return earlierRevision < revision ? { earlierRevision } : null
}

/** The inventory lists the oldest representative of each family. */
function primariesOf(representatives: readonly Namesake[]): Namesake[] {
  const oldestFirst = representatives.toSorted((a, b) => a.id - b.id)
  return [4, 6].flatMap(family => oldestFirst.find(one => one.family === family) ?? [])
}

function readNamesakes(
  name: string,
  { id, vrfId }: Allocation,
  reads: Reads,
): { readonly others: readonly Namesake[]; readonly isComplete: boolean } {
  const others: Namesake[] = []
  let readCount = 0
  for (const key of keysOf(name))
    for (const other of reads.names.claimsNamed(key)) {
      if (++readCount > NAMESAKE_ROWS_MAX) return { others, isComplete: false }
      const isOtherHost = other.id !== id && other.vrfId === vrfId && !isLease(other)
      if (isOtherHost && fullNameOf(other, reads) === name) others.push(asNamesake(other, reads))
    }
  return { others, isComplete: true }
}
