// A device with two MACs, whose static address has a longer lease time than its scope.
import { equal, ok } from 'node:assert'
import { client, withMac } from '../../ledger/dhcp-commands.js'
import { allocate, expire, release } from '../../ledger/world.js'
import { Device } from './device.js'
import { ip, LEASE_MS, type Site } from './site.js'

const ADDRESS = ip(50)
const [WIRED, WIRELESS] = [20, 21]

export class Laptop {
  readonly interfaces: readonly Device[]
  readonly #id: number

  constructor(private readonly site: Site) {
    this.interfaces = [WIRED, WIRELESS].map(number => new Device(site, number, null))
    const facts = {
      mac: client(WIRED).mac,
      otherMacs: [client(WIRELESS).mac],
      dhcpSettings: JSON.stringify({ leaseSeconds: (24 * LEASE_MS) / 1000 }),
    }
    const outcome = site.apply(withMac(WIRED, ADDRESS, { facts }))
    ok(outcome.ok && outcome.result.type === 'allocation')
    this.#id = outcome.result.allocation.id
  }

  /** Connects the interface, or has it release the address. */
  async toggle(one: Device): Promise<void> {
    if (one.address !== null) await one.release()
    else equal(await one.join(), ADDRESS, `the laptop did not get ${ADDRESS}`)
  }

  /** The administrator releases the address. @returns whether it was in use @throws if it was then not kept */
  lose(back: Device): boolean {
    const { site } = this
    site.apply(release(this.#id))
    site.apply(expire())
    if (this.interfaces.every(({ address }) => address === null)) return false
    ok(!site.apply(allocate(1, { ip: ADDRESS })).ok, `the laptop's ${ADDRESS} was given away`)
    ok(site.apply(withMac(back.number, ADDRESS)).ok, `${ADDRESS} did not go back to the laptop`)
    return true
  }
}
