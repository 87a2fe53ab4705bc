// No command of a team member changes the inventory's address of a host that they may not edit, whether or not DNS
// publishes it, and neither does a zone that begins to cover a member's host. The judge builds the inventory from all
// rows, by the rules in docs/reference/inventory.md, and shares no code with the product's checks.
import {
  type Allocation,
  type Change,
  isDhcpLease,
  isImportedLease,
  NAME_OWNER_VERSION,
} from '../../../../src/ledger/index.js'
import type { Reads } from '../../../../src/store/index.js'
import { isValid, linesOf } from '../name-judge.js'
import { ALL } from '../plan-checks.js'
import { type Caller, covers, grantsOf, spotOf } from '../scope-judge.js'

type Address = Allocation & { readonly isPublished: boolean; readonly zoneId: number | null }
type Host = {
  /** Every address with the name, whether or not it represents the name. */
  readonly namesakes: readonly Address[]
  /** The address that the name belongs to. */
  readonly owner: Address
  /** What the inventory lists: at most one address of each family. */
  readonly listed: readonly Address[]
}

export class InventoryJudge {
  /** What the last step did. */
  events: string[] = []

  constructor(private readonly reads: Reads) {}

  /** Call before the step. @returns what to call after it, which throws if the step took over a host */
  watch(caller: Caller | null): (changes: readonly Change[]) => void {
    this.events = []
    if (caller === null || caller.isManager) return this.#watchZones()
    const before = this.#hosts()
    // The step may delete or move the network by which the caller may edit an address.
    const protectedIds = new Set(
      [...before.values()]
        .flatMap(({ owner, listed }) => [owner, ...listed])
        .filter(address => !this.#mayEdit(caller.id, address))
        .map(({ id }) => id),
    )
    return changes => {
      if (changes.length === 0 || protectedIds.size === 0) return
      const after = this.#hosts()
      for (const [name, old] of before) {
        const fault = this.#faultOf(old, after.get(name), protectedIds, caller.id, changes)
        if (fault !== null)
          throw new Error(`${fault} a host that the caller may not edit\n  ${name}`)
      }
    }
  }

  #watchZones(): (changes: readonly Change[]) => void {
    if (!this.#hasOwnerRule()) return () => {}
    const before = this.#hosts()
    return changes => {
      const changesZones = changes.some(({ entity }) => entity === 'zone')
      // A command that also creates or moves hosts may be a manager's own choice.
      const isOnlyZones = changes.every(({ action }) =>
        /^(zone|grant)\.|^allocation\.updated/.test(action),
      )
      if (!changesZones || !isOnlyZones) return
      if (changes.some(({ after }) => after?.unpublished === true))
        this.events.push("a zone did not publish a member's name")
      for (const [name, now] of this.#hosts()) {
        const old = before.get(name)
        const wasPublished = (id: number): boolean =>
          old?.namesakes.some(one => one.id === id && one.isPublished) === true
        const published = now.namesakes.filter(one => one.isPublished)
        const arrivals = published.filter(({ id }) => !wasPublished(id))
        const owner = now.namesakes.find(({ id }) => id === old?.owner.id)
        if (owner === undefined || !this.#isTrusted(owner.creatorId)) continue
        const isIntruder = (one: Address): boolean =>
          one !== owner && !this.#mayPublishBeside(one, owner)
        // A manager's published name takes the name from a host that the zone does not cover.
        const hasNewOwner =
          !owner.isPublished && !published.every(one => arrivals.includes(one) && isIntruder(one))
        if (!hasNewOwner && arrivals.some(isIntruder))
          throw new Error(`a zone gave a member the name of another's host\n  ${name}`)
      }
    }
  }

  #mayPublishBeside(address: Address, owner: Address): boolean {
    const authorOf = (one: Address): number => one.details?.namedBy ?? one.creatorId ?? 0
    const author = authorOf(address)
    if (author === 0 || author === authorOf(owner)) return true
    // Without any grants, whoever created an address was a manager at the time.
    if (this.reads.rows.grants.all().length === 0) return true
    return this.#mayEdit(author, owner) || this.#managesZone(author, address.zoneId)
  }

  #hasOwnerRule(): boolean {
    return (this.reads.cluster()?.commandVersion ?? 1) >= NAME_OWNER_VERSION
  }

  #managesZone(userId: number, zoneId: number | null): boolean {
    const user = this.reads.rows.users.byKey(userId)
    return (user === null ? [] : grantsOf(this.reads.rows, user)).some(
      ({ level, scope }) => level === 'manage' && scope.kind === 'zone' && scope.id === zoneId,
    )
  }

  #faultOf(
    old: Host,
    now: Host | undefined,
    protectedIds: ReadonlySet<number>,
    callerId: number,
    changes: readonly Change[],
  ): string | null {
    const isAmong = (addresses: readonly Address[], address: Address): boolean =>
      addresses.some(({ id }) => this.#isSameHost(address, id))
    const arrivals = now?.namesakes.filter(one => !isAmong(old.namesakes, one)) ?? []
    // When an address leaves, the name passes on by age.
    if (now === undefined || arrivals.length === 0) return null
    const isExempt = (one: Address): boolean =>
      one.zoneId !== null && (!this.#hasOwnerRule() || this.#managesZone(callerId, one.zoneId))
    if (arrivals.some(isExempt)) return null
    const isProtected = ({ id }: Address): boolean => protectedIds.has(id)
    if (isProtected(old.owner))
      this.events.push("a member's address got the name of another's host")
    const hasLeft = !now.namesakes.some(({ id }) => id === old.owner.id)
    const displaced = old.listed.filter(({ id }) => !now.listed.some(one => one.id === id))
    const listed = now.listed.filter(one => arrivals.includes(one))
    if (displaced.some(isProtected) && (!hasLeft || listed.length > 0))
      return 'the inventory lost the address of'
    // Whoever created a host's address may add one of the other family, even without a grant on the first.
    const isCreatorsAddition = (address: Address): boolean =>
      old.owner.creatorId === callerId &&
      changes.some(one => one.entity === 'allocation' && one.entityId === address.id && !one.before)
    const hasJoined = isProtected(old.owner) && !listed.every(isCreatorsAddition)
    return hasJoined ? 'the inventory got another address for' : null
  }

  /** Whether the address is that allocation, or took its place by moves in one step. */
  #isSameHost(address: Allocation, id: number): boolean {
    if (address.id === id) return true
    const former = this.reads.allocation(address.details?.movedFrom?.id ?? 0)
    return former?.revision === address.revision && this.#isSameHost(former, id)
  }

  /** By name and VRF. */
  #hosts(): Map<string, Host> {
    const zones = this.reads.rows.zones.all()
    const page = { afterId: 0, limit: ALL }
    const byName = new Map<string, Address[]>()
    for (const claim of this.reads.allocationPage({ networkId: null, ended: false }, page)) {
      const hostname = (claim.hostname ?? '').replace(/\.$/, '').toLowerCase()
      const isHost = claim.status === 'allocated' && claim.kind === 'address' && isValid(hostname)
      if (!isHost || claim.details?.unpublished || isDhcpLease(claim) || isImportedLease(claim))
        continue
      // Neither `dns_only` nor a CNAME changes which name an address has.
      const record = linesOf({ ...claim, details: null }, zones, []).find(
        ({ type }) => type !== 'PTR',
      )
      const key = `${record?.name ?? hostname} in VRF ${claim.vrfId}`
      const address = {
        isPublished: record !== undefined,
        zoneId: record?.zone.id ?? null,
        ...claim,
      }
      byName.set(key, [...(byName.get(key) ?? []), address])
    }
    return new Map([...byName].map(([name, namesakes]) => [name, this.#hostOf(namesakes)]))
  }

  /** @param namesakes oldest first, and at least one */
  #hostOf(namesakes: readonly Address[]): Host {
    const published = namesakes.filter(one => one.isPublished)
    const owner = (published[0] ??
      namesakes.find(({ creatorId }) => this.#isTrusted(creatorId)) ??
      namesakes[0]) as Address
    const represents = ({ creatorId }: Address): boolean =>
      creatorId === owner.creatorId || this.#mayEdit(creatorId, owner)
    const listed = [4, 6].flatMap(
      family =>
        published.find(one => one.family === family) ??
        namesakes.find(one => one.family === family && represents(one)) ??
        [],
    )
    return { namesakes, owner, listed }
  }

  #isTrusted(userId: number | undefined): boolean {
    return (
      userId === undefined || /admin|manager/.test(this.reads.rows.users.byKey(userId)?.role ?? '')
    )
  }

  #mayEdit(userId: number | undefined, address: Allocation): boolean {
    const { reads } = this
    if (this.#isTrusted(userId)) return true
    const user = reads.rows.users.byKey(userId ?? 0)
    const spot = spotOf(address, reads.network(address.networkId))
    return (user === null ? [] : grantsOf(reads.rows, user)).some(
      ({ level, scope, ownOnly }) =>
        level !== 'view' && covers(scope, spot) && (!ownOnly || address.creatorId === userId),
    )
  }
}
