// An administrator who changes addresses while their devices use them. Only a hand-over excuses a second user.
import {
  type Allocation,
  type Command,
  formatAddress,
  isDhcpLease,
} from '../../../src/ledger/index.js'
import { type ClockWorld, MINUTE_MS } from '../../effects/cluster/clock-world.js'
import { setScope } from '../../ledger/dhcp-scopes.js'
import { allocate, release, renew, restore } from '../../ledger/world.js'
import type { AckWatch } from './ack-watch.js'

export type AdministratorDependencies = {
  readonly world: ClockWorld
  readonly watch: AckWatch
  readonly pick: <Item>(items: readonly Item[]) => Item
  readonly trace: (line: string) => void
}
export type Site = {
  readonly macs: readonly string[]
  /** The MACs of one device, which has a longer lease time of its own. */
  readonly laptop: readonly string[]
  readonly leaseMs: number
}

const deeds = [
  ...(['static', 'release', 'release', 'expiry', 'restore'] as const),
  ...(['lease time', 'hand-over', 'force'] as const),
]

export class Administrator {
  constructor(
    private readonly site: Site,
    private readonly dependencies: AdministratorDependencies,
  ) {}

  /** Probes would go to the real network. */
  scope(leaseMs = this.site.leaseMs): Command {
    const settings = { leaseSeconds: leaseMs / 1000, pingCheck: false }
    return setScope(this.dependencies.world.networkId, [1], settings)
  }

  staticAddress(ip: string, mac: string): Command {
    const [first, ...otherMacs] = this.site.laptop
    const dhcpSettings = JSON.stringify({ leaseSeconds: (1.5 * this.site.leaseMs) / 1000 })
    const facts = { mac, ...(mac === first && { otherMacs, dhcpSettings }) }
    return { ...allocate(this.dependencies.world.networkId, { ip }), facts }
  }

  /** @returns what was done; null if there was nothing to do it to, or it was refused */
  async act(): Promise<string | null> {
    const { world, watch, pick, trace } = this.dependencies
    const deed = pick(deeds)
    const all = (await world.cluster.leader()).allocations()
    const live = all.filter(({ status }) => status === 'allocated')
    const statics = live.filter(one => !isDhcpLease(one))
    const ended = all.filter(one => one.heldUntilMs !== null)
    const isForHeld = deed === 'restore' || deed === 'static'
    const isForStatics = deed === 'expiry' || deed === 'hand-over'
    const claims = isForHeld ? ended : isForStatics ? statics : pick([live, statics])
    if (claims.length === 0) return null
    const claim = pick(claims)
    const command = this.#commandFor(deed, claim)
    const outcome = await world.submitToLeader(command)
    trace(`${JSON.stringify(command)}: ${outcome.ok ? 'done' : outcome.refusal.code}`)
    if (!outcome.ok) return null
    if (deed === 'hand-over' || deed === 'force') watch.handedOver(formatAddress(4, claim.first))
    return deed
  }

  #commandFor(deed: (typeof deeds)[number], { id, first, details }: Allocation): Command {
    const { pick } = this.dependencies
    const { macs, leaseMs } = this.site
    switch (deed) {
      case 'static':
        return this.staticAddress(formatAddress(4, first), pick([details?.mac, null]) ?? pick(macs))
      case 'release':
        return release(id)
      case 'force':
        return { ...release(id), force: true }
      case 'expiry':
        return renew(id, MINUTE_MS)
      case 'restore':
        return restore(id, { ttlMs: null })
      case 'lease time':
        return this.scope(pick([2 * MINUTE_MS, leaseMs]))
      case 'hand-over':
        return {
          type: 'allocation.update',
          id,
          ifRevision: null,
          set: { mac: pick(macs), otherMacs: [] },
        }
    }
  }
}
