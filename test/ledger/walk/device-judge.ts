// DHCP devices that remember what they were told. While its time runs, a device's address is neither free nor another's,
// unless the device let go or an administrator ordered the hand-over. The judge never reads the ledger's promises.
// Time is counted by the log's timestamps, which no correction of the clock moves. A standstill takes no time,
// unless an administrator confirms it. Any answer may be lost, so a device
// that is told something new may still go by what it was told before.
// A device may have several MACs. They share its address, but each has its own time, and lets go only for itself.
import { ok } from 'node:assert'
import {
  type Allocation,
  type Command,
  DEFAULT_VRF_ID,
  dhcpOf,
  formatAddress,
  holdersOf,
  isDhcpLease,
  type Ledger,
  type LedgerRows,
  leaseSecondsWithin,
  OUTAGE_VERSION,
  type Outcome,
  ownAddress,
  type Result,
} from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import type { Step } from './episode.js'

type Ack = {
  readonly key: string
  readonly mac: string
  readonly address: bigint
  untilMs: number
  /** How much of `untilMs` is owed to standstills. */
  standstillMs: number
  /** The allocation that keeps the address, as it was after the last step. */
  claim: Allocation
  /** The MACs to which an administrator has handed the address over. */
  readonly heirs: Set<string>
  /** The MACs that an administrator has named as the same device's. */
  readonly kin: Set<string>
  /** It left no trace in the log, as with static addresses before command version 13. */
  readonly isUnlogged: boolean
  readonly isLease: boolean
  /** Firmware asked, and leaves the address to the system that it boots. */
  readonly isPxe?: boolean | undefined
}

export class DeviceJudge {
  /** What the last step did to addresses that devices use. */
  events: string[] = []
  #acks: Ack[] = []
  /** By the revision of a forced deletion, the answers that count again if it is undone. */
  readonly #suspended = new Map<number, Ack[]>()
  /** By allocation. An earlier answer may outlast it, if the lease time was lowered. */
  readonly #lastAcks = new Map<number, Ack>()

  constructor(
    private readonly ledger: Ledger,
    private readonly reads: Reads,
    private readonly rows: LedgerRows,
  ) {}

  /** The allocations that devices rely on, each with the last moment at which its device does, the earliest first. */
  get uses(): { readonly id: number; readonly lastMs: number }[] {
    const lastMs = new Map<number, number>()
    for (const { claim, untilMs } of this.#acks)
      lastMs.set(claim.id, Math.max(untilMs - 1, lastMs.get(claim.id) ?? 0))
    return Array.from(lastMs, ([id, lastMs]) => ({ id, lastMs })).sort(
      (a, b) => a.lastMs - b.lastMs,
    )
  }

  /** Answers a static device as servers do before command version 13: from the state, without a command. */
  answerUnlogged({ id, key, mac }: Command<'dhcp.promise'>, { timeMs }: Step): void {
    this.events = []
    const claim = this.reads.allocation(id)
    const network = claim && this.reads.network(claim.networkId)
    const scope = network && dhcpOf(network)
    if (!scope || isDhcpLease(claim)) return
    const nowMs = timeMs + (this.ledger.cluster()?.time?.addedMs ?? 0)
    if (ownAddress(this.reads, network, { key, mac }, nowMs)?.id !== id) return
    const leftMs = (claim.expiresMs ?? Infinity) - nowMs
    const seconds = Math.min(scope.leaseSeconds, leaseSecondsWithin(leftMs))
    this.#acks.push({ ...ackOf(claim, { key, mac }, timeMs + seconds * 1000), isUnlogged: true })
  }

  /**
   * Call before the first step of command version 13 takes effect. From then on, a static address is safe for one lease
   * time, unless a container holds the address or its allocation has changed since.
   */
  upgrade(timeMs: number): void {
    const { addedMs = 0, movingMs = 0 } = this.ledger.cluster()?.time ?? {}
    for (const ack of this.#acks.filter(isStatic)) {
      const { claim } = ack
      const network = this.reads.plan.servingNetwork(claim.networkId)
      const isKnown =
        claim.status === 'allocated' &&
        claim.details?.mac === ack.mac &&
        !holdersOf(claim).some(name => /^(docker|cni)\//.test(name))
      const seconds = (isKnown && network && dhcpOf(network)?.leaseSeconds) || 0
      const endMs = (claim.expiresMs ?? Infinity) + Math.min(0, movingMs) - addedMs
      ack.untilMs = Math.min(ack.untilMs, timeMs + seconds * 1000, endMs)
    }
  }

  /** Call after each step. @throws if an address is no longer safe */
  check(step: Step, outcome: Outcome): void {
    this.events = []
    if (!outcome.ok || outcome.originalRevision !== step.revision) return
    const { command, timeMs } = step
    this.#countStandstill(step)
    this.#followDeletion(step)
    this.#acks = this.#acks.filter(({ untilMs }) => untilMs > timeMs)
    this.#hear(command, outcome.result, timeMs)
    this.#acks = this.#acks.filter(ack => {
      const harm = this.#follow(ack)
      if (harm === null) return true
      // Before an upgrade, the known fault of the old rules would end the episode.
      if (step.awaitsUpgrade && isStatic(ack)) return false
      throw new Error(`${command.type} ${harm}\n  ${textOf(ack)}`)
    })
  }

  /** The devices of a forced deletion count as gone, but only until it is undone. */
  #followDeletion({ command, revision, timeMs }: Step): void {
    if (command.type === 'deletion.undo') {
      const back = this.#suspended.get(command.revision) ?? []
      this.#suspended.delete(command.revision)
      if (back.some(({ untilMs }) => untilMs > timeMs)) this.events.push('a device was not gone')
      this.#acks.push(...back)
    }
    const isDeletion =
      command.type === 'site.delete' || command.type === 'network.delete-with-contents'
    if (!isDeletion || !command.force) return
    const gone = this.#acks.filter(({ claim }) => this.reads.network(claim.networkId) === null)
    if (gone.length > 0) this.events.push('a device is gone')
    this.#suspended.set(revision, gone)
    this.#acks = this.#acks.filter(ack => !gone.includes(ack))
  }

  #countStandstill({ command, version }: Step): void {
    const acks = [...this.#acks, ...[...this.#suspended.values()].flat()]
    if (command.type === 'clock.settle' && command.isConfirmed && !command.keep)
      for (const ack of acks) {
        ack.untilMs -= ack.standstillMs
        ack.standstillMs = 0
      }
    if (command.type !== 'clock.set' || command.how !== 'standstill') return
    // While downtime from before the upgrade waits, the old rules go on.
    const isOld = !command.isBrief && this.ledger.cluster()?.time?.keptMs === undefined
    if (version < OUTAGE_VERSION || isOld) return
    for (const ack of acks) {
      ack.untilMs += command.byMs
      ack.standstillMs += command.byMs
    }
  }

  #hear(command: Command, result: Result, timeMs: number): void {
    if (command.type === 'transaction' || command.type === 'bulk') {
      const results = resultsOf(result)
      for (const [at, step] of command.steps.entries())
        if ('force' in step && results[at]) this.#hear(step as Command, results[at], timeMs)
    }
    if (result.type !== 'allocation') return
    const claim = result.allocation
    if (claim.vrfId !== DEFAULT_VRF_ID || claim.family !== 4) return
    const mac = claim.details?.mac ?? ''
    switch (command.type) {
      case 'dhcp.lease': {
        const network = this.reads.network(command.networkId)
        const scope = network && dhcpOf(network)
        ok(scope, 'a lease was granted without a scope')
        this.#acknowledge({
          ...ackOf(claim, command, timeMs + (command.seconds ?? scope.leaseSeconds) * 1000),
          isPxe: command.isPxe,
        })
        return
      }
      case 'dhcp.promise':
        this.#acknowledge(ackOf(claim, command, timeMs + command.seconds * 1000))
        return
      case 'dhcp.end':
        this.#forget(claim, 'a device let go', ack => ack.mac === mac || ack.heirs.has(mac))
        return
      case 'dhcp.give-up':
        this.#forget(claim, 'a device let go', ack => ack.mac === command.mac)
        return
      case 'allocation.release':
        if (command.force) this.#forget(claim, 'a device is gone', () => true)
        return
      case 'allocation.create':
        if (command.force && !result.repeated)
          this.#forget(claim, 'a device is gone', ack => !isBackWith(ack, claim))
    }
  }

  #acknowledge(told: Ack): void {
    const network = this.reads.network(told.claim.networkId)
    const serving = this.reads.plan.servingNetwork(told.claim.networkId)
    ok(serving && dhcpOf(serving)?.enabled !== false, 'a scope that is switched off answered')
    const ignoresKeys = network && dhcpOf(network)?.ignoreClientId
    for (const ack of this.#acks.filter(({ address }) => address === told.address)) {
      const mayShare = ack.mac === told.mac || ack.kin.has(told.mac) || ack.heirs.has(told.mac)
      ok(mayShare, `two devices were given one address\n  ${textOf(ack)}, and ${told.mac}`)
    }
    ok(told.kin.has(told.mac), `a stranger was acknowledged\n  ${textOf(told)}`)
    if (told.mac !== told.claim.details?.mac) this.events.push('a further MAC was acknowledged')
    const { id } = told.claim
    const last = this.#acks.some(({ claim }) => claim.id === id)
      ? this.#lastAcks.get(id)
      : undefined
    const isRenewal = last?.mac === told.mac && last.isLease && told.isLease
    ok(
      !isRenewal || ignoresKeys || last.isPxe || last.key === told.key,
      'a lease went to another key',
    )
    this.#acks.push(told)
    this.#lastAcks.set(id, told)
  }

  #forget({ first }: Allocation, event: string, isOver: (ack: Ack) => boolean): void {
    const stays = (ack: Ack): boolean => ack.address !== first || !isOver(ack)
    for (const [revision, acks] of this.#suspended)
      this.#suspended.set(revision, acks.filter(stays))
    const left = this.#acks.filter(stays)
    if (left.length < this.#acks.length) this.events.push(event)
    this.#acks = left
  }

  /** Finds what keeps the address now. @returns the harm, if there is one */
  #follow(ack: Ack): string | null {
    const { address, claim: before } = ack
    const network = this.reads.networkAt(DEFAULT_VRF_ID, { family: 4, value: address })
    const homes = network ? [network] : this.reads.plan.outsideNetworks(DEFAULT_VRF_ID)
    const [claim] = homes
      .filter(({ family }) => family === 4)
      .flatMap(({ id }) => this.rows.claimsIn(id, address, address, 1))
    const isFree = network && this.ledger.freeRanges(network.id, address, 1)[0]?.first === address
    if (claim === undefined || isFree) return 'freed an address that a device still uses'
    const macs = macsAt(claim)
    const added = macs.filter(mac => !macsAt(before).includes(mac))
    if (claim.id !== before.id || macs.includes(ack.mac)) for (const mac of macs) ack.kin.add(mac)
    if (claim.id !== before.id) {
      if (!isBackWith(ack, claim) && !macs.some(mac => ack.heirs.has(mac)))
        return "gave a device's address away"
      if (!macs.includes(ack.mac)) this.events.push('an address went back by another MAC')
      this.events.push('an address went back to its device')
    } else if (added.length > 0 && !macs.includes(ack.mac)) {
      if (isDhcpLease(before) && isDhcpLease(claim)) return "gave a device's lease another MAC"
      for (const mac of added) ack.heirs.add(mac)
      this.events.push('an address was handed over')
    }
    if (!isDhcpLease(before)) {
      const kind = ack.isUnlogged ? 'an unlogged' : 'a static'
      if (before.status === 'allocated' && claim.status !== 'allocated')
        this.events.push(`${kind} device's allocation ended`)
      if (before.networkId !== claim.networkId) this.events.push(`${kind} device changed networks`)
    }
    ack.claim = claim
    return null
  }
}

function ackOf(claim: Allocation, { key, mac }: Pick<Ack, 'key' | 'mac'>, untilMs: number): Ack {
  const kind = { isUnlogged: false, isLease: isDhcpLease(claim) }
  return {
    key,
    mac,
    address: claim.first,
    untilMs,
    standstillMs: 0,
    claim,
    heirs: new Set(),
    kin: new Set(macsAt(claim)),
    ...kind,
  }
}

function macsAt({ details }: Allocation): string[] {
  return [details?.mac ?? [], details?.otherMacs ?? []].flat()
}

/** Whether a new allocation is for the same device. A MAC that was removed from a static address is a device apart. */
function isBackWith({ mac, claim: held }: Ack, claim: Allocation): boolean {
  const device = isDhcpLease(held) || macsAt(held).includes(mac) ? macsAt(held) : []
  return macsAt(claim).some(one => one === mac || device.includes(one))
}

/** Also if it was a lease at first, or has become one. */
function isStatic({ isLease, claim }: Ack): boolean {
  return !isLease || !isDhcpLease(claim)
}

function resultsOf(result: Result): readonly Result[] {
  if (result.type === 'transaction') return result.results
  if (result.type !== 'bulk') return []
  return result.allocations.map(allocation => ({ type: 'allocation', allocation }))
}

function textOf({ address, mac, claim }: Ack): string {
  return `${formatAddress(4, address)} of ${mac}, allocation ${claim.id}`
}
