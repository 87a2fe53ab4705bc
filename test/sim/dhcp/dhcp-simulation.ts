// More DHCP clients than addresses, served by three nodes whose clocks are wrong, whose links are cut, and which are
// frozen, killed or all switched off. Some clients have static addresses, and an administrator changes things.
import { ClockWorld, DAY_MS, HOUR_MS, MINUTE_MS } from '../../effects/cluster/clock-world.js'
import { range } from '../../ledger/range-commands.js'
import { seededRandom } from '../../support/sim-clock.js'
import type { SeedReport } from '../report.js'
import { WorldTrace } from '../watch/trace.js'
import { AckWatch } from './ack-watch.js'
import { Administrator } from './administrator.js'
import { DhcpClient } from './client.js'
import { Wire } from './wire.js'

const ROUNDS = 8
const DEEDS_PER_ROUND = 2
const MACS = [1, 2, 3, 4, 5, 6, 7, 8].map(at => `02:00:00:00:00:0${at}`)
/** The first and the last client are one device. */
const LAPTOP = MACS.toSpliced(1, MACS.length - 2)
const ADDRESSES = [10, 11, 12, 13, 14, 15].map(at => `10.0.0.${at}`)
/** So many clients begin with a static address. */
const STATICS = 2
const LEASES_MS = [2 * MINUTE_MS, 10 * MINUTE_MS, HOUR_MS]
/** Cluster time follows 9 minutes by running 1 % fast or slow, and the larger errors by a step. */
const CLOCK_ERRORS_MS = [9, 9, 9, -9, 0].map(minutes => minutes * MINUTE_MS)
const CLOCK_STEPS_MS = [3 * HOUR_MS, -3 * HOUR_MS, 30 * DAY_MS]
const faults = ['clocks', 'cut', 'freeze', 'kill', 'shutdown'] as const

export class DhcpSimulation {
  readonly #random: () => number
  readonly #faultCounts: Record<string, number> = {}
  readonly #nowMs = () => this.#world?.cluster.clock.nowMs ?? 0
  readonly #trace = new WorldTrace(this.#nowMs)
  readonly #watch = new AckWatch(this.#nowMs, LAPTOP)
  #world!: ClockWorld

  constructor(private readonly seed: number) {
    this.#random = seededRandom(seed)
  }

  async run(): Promise<SeedReport> {
    const { findings, counts } = this.#watch
    const onError = (error: Error) => void findings.push(error.stack ?? String(error))
    await this.#serve(onError).catch(onError)
    for (const finding of findings) this.#trace.add('FINDING', finding)
    for (const node of this.#world?.cluster.nodes ?? []) if (node.alive) await node.crash('log')
    const report = { seed: this.seed, findings, trace: this.#trace.lines }
    return { ...report, events: {}, checks: counts, faults: this.#faultCounts }
  }

  async #serve(onError: (error: Error) => void): Promise<void> {
    const [world, watch, random] = [await ClockWorld.begin(3), this.#watch, this.#random]
    this.#world = world
    const leaseMs = this.#pick(LEASES_MS)
    await world.submitToLeader(range(world.networkId, ADDRESSES[0] ?? '', ADDRESSES.at(-1) ?? ''))
    const administrator = new Administrator(
      { macs: MACS, laptop: LAPTOP, leaseMs },
      {
        world,
        watch,
        pick: items => this.#pick(items),
        trace: line => this.#trace.add('world', line),
      },
    )
    await world.submitToLeader(administrator.scope())
    for (const [at, mac] of MACS.slice(0, STATICS).entries())
      await world.submitToLeader(administrator.staticAddress(ADDRESSES[at] ?? '', mac))
    const wire = new Wire(world.cluster, { random, onError })
    const trace = (line: string) => this.#trace.add('client', line)
    for (const mac of MACS)
      new DhcpClient(mac, { wire, watch, random, trace, nowMs: this.#nowMs }).run().catch(onError)
    world.setClockError(this.#pick(CLOCK_ERRORS_MS))
    for (let round = 0; round < ROUNDS && watch.findings.length === 0; round++) {
      await world.run(MINUTE_MS + (random() * leaseMs) / 4)
      for (let left = DEEDS_PER_ROUND; left > 0; left--) {
        const deed = await administrator.act()
        if (deed !== null) this.#count(deed)
      }
      await this.#inject(this.#pick(faults), MINUTE_MS / 4 + (random() * leaseMs) / 4)
    }
    const acks = () => watch.counts['DHCP leases'] + watch.counts['DHCP renewals']
    const before = acks()
    // Declines, and the grace after downtime, may keep every address for an hour.
    const limitMs = world.trueMs + 2 * HOUR_MS + leaseMs
    while (acks() === before && world.trueMs < limitMs) await world.run(MINUTE_MS)
    if (acks() === before) watch.findings.push('the healed cluster acknowledges nothing')
  }

  async #inject(fault: (typeof faults)[number], forMs: number): Promise<void> {
    const world = this.#world
    const { network, nodes } = world.cluster
    const first = this.#pick(nodes)
    const some = nodes.filter(node => node === first || this.#random() < 0.5)
    const ids = some.map(({ nodeId }) => nodeId)
    // After a start, only the clocks can tell how long the cluster was off. If they are ahead, leases end early.
    if (fault === 'shutdown' && (await world.clusterTimeErrorMs()) < -1000) return
    this.#count(fault)
    this.#trace.add('world', `${fault}: nodes ${ids}, ${Math.round(forMs)} ms`)
    switch (fault) {
      case 'clocks':
        return world.setClockError(this.#pick([...CLOCK_ERRORS_MS, ...CLOCK_STEPS_MS]), ids)
      case 'cut':
        for (const nodeId of ids) network.isolate(nodeId)
        await world.run(forMs)
        return network.heal()
      case 'freeze': {
        const how = this.#pick(['pause', 'suspend'] as const)
        for (const { process } of some) process[how]()
        await world.run(forMs)
        for (const { process } of some) process.resume()
        return
      }
      case 'kill':
        return world.restart([await world.cluster.leader()], forMs)
      case 'shutdown':
        return world.shutDownFor(forMs)
    }
  }

  #count(what: string): void {
    this.#faultCounts[`DHCP: ${what}`] = (this.#faultCounts[`DHCP: ${what}`] ?? 0) + 1
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.#random() * items.length)] as Item
  }
}
