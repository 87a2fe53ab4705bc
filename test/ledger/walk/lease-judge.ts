// An address that was acknowledged to a DHCP client is given to nobody else before that client's time is over, unless
// the client let go. The time is counted by the log's timestamps, which no correction of the clock moves.
import { ok } from 'node:assert'
import {
  DEFAULT_VRF_ID,
  dhcpOf,
  formatAddress,
  isDhcpLease,
  type Outcome,
} from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import type { Step } from './episode.js'

type Ack = {
  readonly id: number
  readonly key: string
  readonly mac: string
  readonly networkId: number
  readonly untilMs: number
}

const EVERY = { afterId: 0, limit: 10_000 }

export class LeaseJudge {
  #acks: readonly Ack[] = []

  constructor(private readonly reads: Reads) {}

  /** Call after each step. @throws if an address is no longer safe */
  check(step: Step, outcome: Outcome): void {
    if (!outcome.ok || outcome.originalRevision !== step.revision) return
    const { command, timeMs } = step
    this.#acks = this.#acks.filter(ack => ack.untilMs > timeMs && !this.#isOver(ack, step))
    if (command.type === 'dhcp.lease' && outcome.result.type === 'allocation')
      this.#acknowledge({ ...command, id: outcome.result.allocation.id }, timeMs)
    if (this.#acks.length === 0) return
    const live = this.reads.allocationPage({ networkId: null, ended: false }, EVERY)
    for (const { id, key } of this.#acks) {
      const lease = this.reads.allocation(id)
      const hasNetwork =
        lease !== null && this.reads.network(lease.networkId)?.vrfId === DEFAULT_VRF_ID
      const isKept = hasNetwork && (lease.status === 'allocated' || lease.heldUntilMs !== null)
      ok(isKept, `${command.type} freed an address that a DHCP client still uses\n  ${id} ${key}`)
      const { vrfId, first: value } = lease
      const other = live
        .filter(one => one.id !== id && one.vrfId === vrfId && one.family === 4)
        .filter(one => one.kind !== 'block' || one.networkId === lease.networkId)
        .find(one => one.status === 'allocated' && one.first <= value && value <= one.last)
      ok(!other, `${command.type} gave a DHCP client's address away\n  ${formatAddress(4, value)}`)
    }
  }

  #acknowledge({ id, key, mac, networkId }: Omit<Ack, 'untilMs'>, timeMs: number): void {
    const network = this.reads.network(networkId)
    const scope = network && dhcpOf(network)
    ok(scope, 'a lease was granted without a scope')
    const isSameClient = (ack: Ack) => ack.key === key || (scope.ignoreClientId && ack.mac === mac)
    ok(this.#acks.filter(ack => ack.id === id).every(isSameClient), 'a lease went to another key')
    const others = this.#acks.filter(ack => ack.networkId !== networkId || !isSameClient(ack))
    this.#acks = [
      ...others,
      { id, key, mac, networkId, untilMs: timeMs + scope.leaseSeconds * 1000 },
    ]
  }

  /** Besides its client, an administrator ends the promise by making the address static. */
  #isOver({ id }: Ack, { command }: Step): boolean {
    if (command.type === 'dhcp.end') return command.id === id
    const lease = this.reads.allocation(id)
    return lease !== null && !isDhcpLease(lease)
  }
}
