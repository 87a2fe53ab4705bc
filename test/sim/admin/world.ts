// The machines and the network of the `admin` scenario. Time advances in steps of one second.
import type { PeerAddress } from '../../../src/raft/index.js'
import { seededRandom } from '../../support/sim-clock.js'
import { Findings } from '../watch/findings.js'
import { WorldTrace } from '../watch/trace.js'
import { stepRaft } from './abstract-raft.js'
import { Daemon } from './daemon.js'
import type { Disk } from './disk.js'
import { Properties } from './properties.js'

export type Machine = {
  readonly name: string
  /** Where other machines reach it. */
  address: string
  /** Differs from `address` if the configuration was copied from another machine. */
  configuredAddress: string
  /** The other nodes in its configuration. */
  configuredPeers: readonly PeerAddress[]
  /** It is behind a NAT without hairpinning, so it cannot reach its own address. */
  readonly isBehindNat: boolean
  disk: Disk | null
  daemon: Daemon | null
}

export class World {
  nowMs = 0
  /** Whether main threads stall. Clearing this also ends the current stalls. */
  hasStalls = false
  readonly machines: Machine[] = []
  readonly trace = new WorldTrace(() => this.nowMs)
  readonly findings = new Findings(finding => this.trace.add('FOUND', finding))
  readonly counts = {
    events: {} as Record<string, number>,
    checks: {} as Record<string, number>,
    faults: {} as Record<string, number>,
  }
  readonly #properties = new Properties(this)
  readonly #random: () => number
  readonly #cuts = new Map<Machine, Set<Machine>>()
  readonly #lastNumbers = new Map<string, number>()

  constructor(seed: number) {
    this.#random = seededRandom(seed)
  }

  get daemons(): Daemon[] {
    return this.machines.map(({ daemon }) => daemon).filter(daemon => daemon !== null)
  }

  get leaders(): Daemon[] {
    return this.daemons.filter(daemon => daemon.isLeader)
  }

  chance(probability: number): boolean {
    return this.#random() < probability
  }

  pick<T>(choices: readonly T[]): T | undefined {
    return choices[Math.floor(this.#random() * choices.length)]
  }

  shuffled<T>(items: readonly T[]): T[] {
    const result: T[] = []
    for (const item of items)
      result.splice(Math.floor(this.#random() * (result.length + 1)), 0, item)
    return result
  }

  /** A readable substitute for a UUID, such as `restored-2`. */
  newName(prefix: string): string {
    const number = (this.#lastNumbers.get(prefix) ?? 0) + 1
    this.#lastNumbers.set(prefix, number)
    return `${prefix}-${number}`
  }

  newHash(): Uint8Array {
    return Buffer.from(this.newName('entry'))
  }

  count(kind: keyof World['counts'], what: string): void {
    const name = `admin: ${what}`
    this.counts[kind][name] = (this.counts[kind][name] ?? 0) + 1
  }

  cut(one: Machine, other: Machine): void {
    this.#cuts.set(one, (this.#cuts.get(one) ?? new Set()).add(other))
    this.#cuts.set(other, (this.#cuts.get(other) ?? new Set()).add(one))
  }

  heal(): void {
    this.#cuts.clear()
  }

  canReach(from: Machine, to: Machine): boolean {
    return from === to ? !from.isBehindNat : !this.#cuts.get(from)?.has(to)
  }

  /** The process that answers a connection to the address, if any. */
  answering(from: Machine, address: string): Daemon | null {
    const to = this.machines.find(machine => machine.address === address)
    return to !== undefined && this.canReach(from, to) ? to.daemon : null
  }

  start(machine: Machine): void {
    if (machine.daemon !== null || machine.disk === null) return
    if (machine.disk.identity.diverged === undefined)
      machine.daemon = new Daemon(this, machine, machine.disk)
  }

  stop(machine: Machine): void {
    machine.daemon = null
  }

  async run(seconds: number): Promise<void> {
    for (let second = 0; second < seconds && !this.findings.any; second++) {
      this.nowMs += 1_000
      this.#properties.noteContests()
      const daemons = this.shuffled(this.daemons)
      for (const { links } of daemons) links.dropBroken()
      for (const daemon of daemons) if (daemon.isAlive) await daemon.step()
      stepRaft(daemons)
      this.#properties.check()
    }
  }
}
