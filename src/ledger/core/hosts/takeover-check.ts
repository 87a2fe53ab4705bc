// Decides whether a change of one address would take over the name of a host that a member may not edit.
// `HostNameRule` goes by an address's age and creator, so only existing addresses need this check, and not new ones.

import { valueAt } from '../../../lib/index.js'
import { NAME_OWNER_VERSION } from '../../declarations/command-versions.js'
import { invalid } from '../decision.js'
import { keysOf } from '../dns/names.js'
import type { Allocation } from '../entities.js'
import type { Change } from '../history/change.js'
import type { Refusal } from '../outcomes.js'
import { asNamesake, fullNameOf, type HostNameRule, isLease, type Namesake } from './host-names.js'

/** How many addresses are read to check one name. */
const NAMESAKE_ROWS_MAX = 500
const NAME_OF_OTHERS = 'is the name of a host that you may not edit'

/** The part of an allocation's change that tells who ended it. */
type Ending = { readonly userId: number | null } | { readonly earlierRevision: number }

export type HostChange = {
  /** The address before the command. It may be released or expired. */
  readonly before: Allocation
  /** Always live. It has another id if the host has moved. */
  readonly after: Allocation
  /** False if the address is only restored, or only follows its network. */
  readonly isRenamed: boolean
}

/** The state before the command, as far as the current rows do not show it. */
type Past = {
  changesOf(revision: number): Iterable<Change>
  /** The allocations that the command has already written, as they were before it; null for those that it created. */
  readonly replaced: ReadonlyMap<number, Allocation | null>
}

type Namesakes = { readonly hosts: readonly Namesake[]; readonly isComplete: boolean }

/** For one command, as it caches what it reads. */
export class TakeoverCheck {
  /** How many addresses the checks have read or compared so far. */
  rowCount = 0
  /** By revision and then by allocation id, because one revision can end thousands of addresses. */
  readonly #endings = new Map<number, Map<number, Ending>>()
  readonly #namesakesByName = new Map<string, Namesakes>()
  readonly #replacedByName = new Map<string | null, Allocation[]>()

  constructor(
    private readonly rule: HostNameRule,
    private readonly userId: number,
    private readonly version: number,
    private readonly past: Past,
  ) {
    for (const address of past.replaced.values())
      if (address !== null)
        valueAt(this.#replacedByName, fullNameOf(address, rule.reads), []).push(address)
  }

  /** Yields where the caller may pause. */
  *check({ before, after, isRenamed }: HostChange): Generator<null, Refusal | null> {
    const { reads } = this.rule
    const name = fullNameOf(after, reads)
    const changed = asNamesake(after, reads)
    const wasHostHere = (isLease(after) || !isLease(before)) && before.vrfId === after.vrfId
    const hadName = wasHostHere && fullNameOf(before, reads) === name
    // `decidePublication` has checked a published name, unless a lease had it before it became a host.
    const becomesHost = isLease(before) && !isLease(after) && this.version >= NAME_OWNER_VERSION
    if (name === null || hadName || (changed.isPublished && !becomesHost)) return null

    const { hosts, isComplete } = this.#namesakesOf(name)
    const others = hosts.filter(({ id, vrfId }) => id !== after.id && vrfId === after.vrfId)
    this.rowCount += others.length
    const representatives = this.rule.representatives(name, [changed, ...others])
    if (!representatives.includes(changed)) return null
    const formerPrimaries = primariesOf(this.rule.representatives(name, others))
    const primaries = primariesOf(representatives)
    const displaced = formerPrimaries.filter(one => !primaries.includes(one))
    const affected = others.length === 0 ? [] : [this.rule.ownerAmong(others), ...displaced]
    const mayAffect = (one: Namesake): boolean =>
      (changed.isPublished && one.isPublished) || this.rule.mayEdit(this.userId, one)
    if (!affected.every(mayAffect)) {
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

  /**
   * The hosts that had the name before the command, in all VRFs. Addresses that get the name in the same command are
   * left out, because each would otherwise pass as the owner that lets the other one in.
   */
  #namesakesOf(name: string): Namesakes {
    const known = this.#namesakesByName.get(name)
    if (known !== undefined) return known
    const { reads } = this.rule
    const rows = [...(this.#replacedByName.get(name) ?? [])]
    for (const key of keysOf(name))
      for (const other of reads.names.claimsNamed(key)) {
        this.rowCount += 1
        if (!this.past.replaced.has(other.id)) rows.push(other)
        if (rows.length > NAMESAKE_ROWS_MAX) break
      }
    const hosts = rows
      .slice(0, NAMESAKE_ROWS_MAX)
      .filter(other => !isLease(other) && fullNameOf(other, reads) === name)
      .map(other => asNamesake(other, reads))
    const namesakes = { hosts, isComplete: rows.length <= NAMESAKE_ROWS_MAX }
    this.#namesakesByName.set(name, namesakes)
    return namesakes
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
    for (const change of this.past.changesOf(revision)) {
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
