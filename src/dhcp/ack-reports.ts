// Collects the addresses that this node has acknowledged, and reports them as sightings once a minute.
import { setImmediate } from 'node:timers/promises'
import {
  DEFAULT_VRF_ID,
  formatIpv4,
  isWorthRecording,
  SIGHTINGS_PER_COMMAND,
} from '../ledger/index.js'
import { GatewayError } from '../service/index.js'
import { ACTOR, type CommandDependencies } from './protocol/commands.js'
import { REMEMBERED_MAX } from './recent-map.js'

type Dependencies = CommandDependencies & {
  readonly onBug: (error: unknown) => void
}

const REPORT_EVERY_MS = 60_000
const source = 'dhcp'

export class AckReports {
  readonly #macs = new Map<number, string>()
  /** Set while a report is scheduled or in progress, so an idle server runs no timer. */
  #timer: NodeJS.Timeout | null = null
  #isClosed = false

  constructor(private readonly dependencies: Dependencies) {}

  note(address: number, mac: string): void {
    if (this.#macs.size < REMEMBERED_MAX) this.#macs.set(address, mac)
    this.#schedule()
  }

  close(): void {
    this.#isClosed = true
    clearTimeout(this.#timer ?? undefined)
  }

  /** Sightings that cannot be submitted are discarded, because their clients will be seen again when they renew. */
  async report(): Promise<void> {
    const { access, now, onBug } = this.dependencies
    // Sightings are stored by address, so in this order each command touches few pages.
    const acks = [...this.#macs].sort(([one], [other]) => one - other)
    this.#macs.clear()
    try {
      for (let at = 0; at < acks.length && !this.#isClosed; at += SIGHTINGS_PER_COMMAND) {
        const sightings = acks
          .slice(at, at + SIGHTINGS_PER_COMMAND)
          .filter(([ip, mac]) => {
            const seen = { address: { family: 4, value: BigInt(ip) }, mac, source } as const
            return isWorthRecording(access.view.reads, DEFAULT_VRF_ID, seen, now())
          })
          .map(([ip, mac]) => ({ ip: formatIpv4(ip), mac, source }) as const)
        const command = {
          type: 'sightings.record',
          vrf: 'default',
          sightings,
          scanned: [],
        } as const
        await (sightings.length > 0 ? access.submitUnchecked(command, ACTOR) : setImmediate())
      }
    } catch (error) {
      if (!(error instanceof GatewayError)) onBug(error)
    }
  }

  #schedule(): void {
    if (this.#isClosed || this.#macs.size === 0) return
    this.#timer ??= setTimeout(async () => {
      await this.report()
      this.#timer = null
      this.#schedule()
    }, REPORT_EVERY_MS)
  }
}
