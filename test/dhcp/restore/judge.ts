// Devices come and go before a backup, after it, and after its restore, while an administrator works. Lost entries
// excuse nothing: no address at which a device answers goes to another, and a device that renews keeps its address.
import { equal, ok } from 'node:assert'
import {
  type Allocation,
  type Command,
  formatAddress,
  isDhcpLease,
} from '../../../src/ledger/index.js'
import { client } from '../../ledger/dhcp-commands.js'
import { allocate, expire, release, renew, restore } from '../../ledger/world.js'
import { seededRandom } from '../../support/sim-clock.js'
import type { Device } from './device.js'
import { Laptop } from './laptop.js'
import { FIRST, ip, LEASE_MS, Site } from './site.js'

const SIZE = 12
/** The number of the MAC that three devices share. */
const REPEATER = 99
const TRACE_LINES = 25

export type Counts = { [event: string]: number }

/** @throws the first harm */
export async function judgeRestore(seed: number, counts: Counts): Promise<void> {
  const site = await Site.open({
    size: SIZE,
    isRelayed: seed % 3 === 0,
    keepsNeighbours: seed % 3 === 1,
  })
  try {
    await new Judge(site, seededRandom(seed), counts).run()
  } catch (cause) {
    const [address] = /10\.1\.0\.\d+/.exec(String(cause)) ?? ['']
    const lines = site.trace.filter(line => line.includes(address) || !line.includes('"client"'))
    throw new Error(`seed ${seed}: ${cause}\n${lines.slice(-TRACE_LINES).join('\n')}`, { cause })
  } finally {
    await site.close()
  }
}

class Judge {
  /** The lowest address that the administrator has the scope serve. */
  #first = FIRST
  /** The addresses that the administrator has made static, or of which a warning said that they left the range. */
  readonly #ordered = new Set<string>()
  readonly #staticMacs = new Set<string>()

  constructor(
    readonly site: Site,
    readonly random: () => number,
    readonly counts: Counts,
  ) {
    for (let number = 1; number <= 8; number++)
      site.addDevice(number, number > 5 ? [255, number] : null)
    for (const last of [1, 2, 3]) site.addDevice(REPEATER, [1, 6, 0, 0, 0, 0, last])
  }

  async run(): Promise<void> {
    const { site } = this
    const laptop = new Laptop(site)
    const toggle = () => laptop.toggle(this.#pick(laptop.interfaces))
    await this.#live(20, LEASE_MS / 2)
    for (let round = this.#pick([1, 1, 2]); round > 0; round--) {
      const backup = site.backUp()
      await this.#live(40, this.#pick([0.1, 1, 3]) * LEASE_MS)
      await toggle()
      await site.restore(backup, this.#pick(['cluster.restored', 'cluster.recovered'] as const))
      await this.#live(40, LEASE_MS / 2, round === 1)
    }
    await this.#live(20, LEASE_MS)
    for (let count = this.#pick([0, 2, 2]); count > 0; count--) await toggle()
    if (laptop.lose(this.#pick(laptop.interfaces))) this.#count('a laptop kept its address')
  }

  async #live(steps: number, forMs: number, hasAdministrator = false): Promise<void> {
    const { site } = this
    for (let step = 0; step < steps; step++) {
      site.gateway.timeMs += Math.round(forMs / steps)
      if (site.gateway.store.reads.cluster()?.effects !== 'off') site.apply(expire())
      if (hasAdministrator && this.random() < 0.3) this.#administer()
      const device = this.#pick(site.devices)
      await this.#act(device)
      const { address } = device
      if (address !== null && !this.#staticMacs.has(client(device.number).mac))
        equal(site.usersOf(address).length, 1, `two devices use ${address}`)
    }
  }

  async #act(device: Device): Promise<unknown> {
    const [dice, { address, remembered }] = [this.random(), device]
    if (address !== null && dice < 0.5) return this.#renew(device, address)
    if (address !== null && dice < 0.75) return device.release()
    if (address !== null && dice < 0.85) return device.switchOff()
    if (remembered !== undefined && this.random() < 0.4 && (await device.restart()) === 'ack')
      return this.#count('a restart')
    if (device.id?.[0] === 255 && this.random() < 0.3) return this.#boot(device)
    return device.join(this.#pick([remembered, undefined, this.#anyIp()]))
  }

  async #renew(device: Device, address: string): Promise<void> {
    const { mac } = client(device.number)
    const other = this.#leases().find(one => textOf(one) === address && one.details?.mac !== mac)
    const answer = await device.renew()
    if (this.#ordered.has(address) || this.#staticMacs.has(mac)) return
    const isServed = Number(address.split('.')[3]) >= this.#first
    ok(isServed ? answer === 'ack' : answer !== 'nak', `the renewal of ${address} got ${answer}`)
    this.#count(other ? "a renewal of another's lease" : 'a renewal')
  }

  async #boot(device: Device): Promise<void> {
    const { mac } = client(device.number)
    const isNew = !this.site.gateway
      .allocations()
      .some(one => one.status === 'allocated' && one.details?.mac === mac)
    device.isBooting = true
    const booted = await device.join()
    device.isBooting = false
    const address = await device.join()
    if (!isNew || booted === null) return
    equal(address, booted, `a system did not get ${booted}, with which it booted`)
    this.#count('a network boot')
  }

  #administer(): void {
    const { site } = this
    const lease = this.#pick([...this.#leases(), undefined])
    const deeds = {
      scan: () => this.#scan(),
      undo: () => this.#give(restore(this.#pick(site.gateway.allocations()).id)),
      release: () => lease && site.apply(release(lease.id)),
      allocate: () =>
        this.#give(
          allocate(
            1,
            this.#pick([{ count: 1 }, { count: 99 }, { rangeId: 1 }, { ip: this.#anyIp() }]),
          ),
        ),
      import: () => this.#import(),
      range: () => this.#changeRange(FIRST + this.#pick([0, 3])),
      server: () => site.setScope({ dnsServers: [this.#anyIp()] }),
      static: () => lease && this.#makeStatic(lease),
    }
    const [name, deed] = this.#pick(Object.entries(deeds))
    deed()
    this.#count(name)
  }

  #scan(): void {
    const hasMacs = this.random() < 0.5
    const sightings = this.site.devices.flatMap(({ address, number }) =>
      address === null
        ? []
        : ({ ip: address, mac: hasMacs ? client(number).mac : null, source: 'ping' } as const),
    )
    this.#give({ type: 'sightings.record', vrf: 'default', sightings, scanned: [] })
  }

  #import(): void {
    const uid = String(this.site.trace.length).padStart(12, '0')
    const command = { type: 'allocation.create', vrf: 'default', place: { ip: this.#anyIp() } }
    const parts = {
      partCount: 1,
      stepCount: 1,
      rows: '',
      steps: JSON.stringify([{ row: 0, command }]),
    }
    ok(this.site.apply({ type: 'import.create', uid, name: null, about: '{}', ...parts }).ok)
    ok(this.site.apply({ type: 'import.apply', uid }).ok)
    this.#give({ type: 'import.advance', uid, part: 0, step: 0 })
  }

  /** For a command that must take no address from a device. */
  #give(command: Command): void {
    const { site } = this
    site.apply(command)
    for (const { first, last, details, status } of site.gateway.allocations())
      for (let value = first; value <= last && !details?.mac && status === 'allocated'; value++) {
        const address = formatAddress(4, value)
        equal(site.usersOf(address).length, 0, `${command.type} gave ${address} away`)
      }
  }

  #changeRange(first: number): void {
    const isLeft = (one: Allocation): boolean =>
      one.first % 256n < first && one.first % 256n >= this.#first
    const left = this.#leases().filter(isLeft)
    const outcome = this.site.apply({
      type: 'range.update',
      id: 1,
      ifRevision: null,
      set: { first: ip(first) },
    })
    ok(outcome.ok)
    const warning = outcome.warnings?.find(one => one.code === 'leases-left-ranges')
    equal(warning?.count ?? 0, left.length, 'leases left the range in silence')
    // A lease that the administrator has released is not renewed outside the range either.
    for (const one of this.site.gateway.allocations().filter(isLeft))
      if (
        this.site.usersOf(textOf(one)).some(({ number }) => client(number).mac === one.details?.mac)
      )
        this.#ordered.add(textOf(one))
    this.#first = first
  }

  #makeStatic(lease: Allocation): void {
    const mac = lease.details?.mac ?? ''
    const others = this.#leases().filter(
      one =>
        one.id !== lease.id && one.details?.mac === mac && Number(one.expiresMs) > this.site.nowMs,
    )
    const isShared = mac === client(REPEATER).mac && others.length > 0
    const outcome = this.site.apply(renew(lease.id, null))
    ok(!(isShared && outcome.ok), `${textOf(lease)} became the address of several devices`)
    if (isShared) this.#count('a shared MAC')
    if (!outcome.ok) return
    this.#staticMacs.add(mac)
    this.#ordered.add(textOf(lease))
  }

  #leases(): Allocation[] {
    return this.site.gateway
      .allocations()
      .filter(one => one.status === 'allocated' && isDhcpLease(one))
  }

  #anyIp(): string {
    return ip(FIRST + Math.floor(this.random() * SIZE))
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.random() * items.length)] as Item
  }

  #count(event: string): void {
    this.counts[event] = (this.counts[event] ?? 0) + 1
  }
}

const textOf = ({ first }: Allocation): string => formatAddress(4, first)
