// RELEASE and DECLINE: a client gives up its lease, or what it was promised.
import { type Allocation, formatIpv4, isDhcpLease } from '../../ledger/index.js'
import type { Log } from '../../lib/index.js'
import type { Reason } from '../diagnostics/reasons.js'
import type { Commands } from './commands.js'
import type { Declines } from './declines.js'
import {
  claimAt,
  type Exchange,
  isInNetwork,
  leaseAt,
  namesThisServer,
  ownAllocationOf,
} from './exchange.js'

type Dependencies = {
  readonly commands: Commands
  readonly declines: Declines
  readonly log: Pick<Log, 'warn'>
}

const WARN_EVERY_MS = 60_000

export class Endings {
  #warnedMs = -Infinity

  constructor(private readonly dependencies: Dependencies) {}

  async end(exchange: Exchange, address: number): Promise<Reason> {
    const { request, arrival } = exchange
    if (!isInNetwork(exchange, address)) return 'wrong-network'
    const isDecline = request.type === 'decline'
    const lease = leaseAt(exchange, address)
    if (isDecline) this.dependencies.declines.note(exchange, address, lease)
    // systemd-networkd and lwIP name no server.
    if (request.serverId !== 0 && !namesThisServer(exchange)) return 'other-server'
    // The client may have been given the address again since.
    if (arrival.mayHaveWaited) return 'late'
    if (lease !== null) return this.endLease(exchange, lease, isDecline)
    const isStatic = ownAllocationOf(exchange)?.first === BigInt(address)
    if (isDecline && isStatic) this.#warnOfConflict(exchange, address)
    const reason = await this.#giveUp(exchange, address, isDecline)
    return reason ?? (isDecline && isStatic ? 'declined' : 'nothing-to-end')
  }

  async endLease(exchange: Exchange, lease: Allocation, isDecline: boolean): Promise<Reason> {
    const { commands, declines } = this.dependencies
    const declined = isDecline && declines.mayHold(exchange)
    const ending = { id: lease.id, expiresMs: lease.expiresMs ?? 0, declined }
    const outcome = await commands.submit(exchange, { type: 'dhcp.end', ...ending })
    if (typeof outcome === 'string') return outcome
    if (!outcome.ok) return 'nothing-to-end'
    if (declined) declines.countHold(exchange)
    return declined ? 'declined' : isDecline ? 'declined-often' : 'released'
  }

  /** @returns null if nothing was promised */
  async #giveUp(exchange: Exchange, address: number, isDecline: boolean): Promise<Reason | null> {
    const { reads, client, nowMs } = exchange
    const claim = claimAt(exchange, address)
    if (claim === null) return null
    // A held address that is declined stays held: another device uses it. A live lease is another client's.
    if (claim.status === 'allocated' ? isDhcpLease(claim) : isDecline) return null
    const promise = reads.plan.promisesOf(claim, nowMs).find(({ mac }) => mac === client.mac)
    if (promise === undefined) return null
    const command = { type: 'dhcp.give-up', id: claim.id, ...promise } as const
    const outcome = await this.dependencies.commands.submit(exchange, command)
    if (typeof outcome === 'string') return outcome
    return outcome.ok ? (isDecline ? 'declined' : 'released') : null
  }

  #warnOfConflict({ client, nowMs }: Exchange, address: number): void {
    if (nowMs - this.#warnedMs < WARN_EVERY_MS) return
    this.#warnedMs = nowMs
    this.dependencies.log.warn(
      { ip: formatIpv4(address), mac: client.mac },
      'a DHCP client declined its static address, as another device uses it',
    )
  }
}
