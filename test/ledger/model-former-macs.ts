// Refuses to restore a host whose MAC has passed to another host. Part of the slow reference model that the ledger is
// compared with.
import { type Allocation, dhcpOf, type Network } from '../../src/ledger/index.js'
import { allMacs } from './model-promises.js'
import { type Now, refuse } from './model-refused.js'
import { isInside, isLive, type ModelSpace } from './model-space.js'

type Moment = Pick<Now, 'revision' | 'timeMs'>

const hasMac = (host: Allocation, mac: string): boolean => allMacs(host.details).includes(mac)

/** Whether the moment is no earlier than the allocation's end. The end of its hold raises its revision again. */
const isSinceEnd = ({ revision, timeMs }: Moment, ended: Allocation): boolean =>
  revision >= ended.revision || timeMs > Number(ended.releasedMs)

export class FormerMacs {
  /** The allocations that had a MAC just before each command. */
  private readonly past: (Moment & { readonly hosts: readonly Allocation[] })[] = []

  constructor(private readonly space: ModelSpace) {}

  noteBefore({ revision, timeMs }: Moment): void {
    const hosts = this.space.allocations.filter(host => allMacs(host.details).length > 0)
    this.past.push({ revision, timeMs, hosts })
  }

  /** A MAC that another host already had when the allocation ended was shared on purpose, and so it returns. */
  check(ended: Allocation): void {
    const { space } = this
    const network = space.network(ended.networkId)
    if (ended.details?.dhcp || network === undefined || !this.isServed(network)) return
    const statics = space.allocations.filter(
      host => host.networkId === network.id && isLive(host) && !host.details?.dhcp,
    )
    const atEnd = this.past.find(moment => isSinceEnd(moment, ended))?.hosts ?? []
    for (const mac of allMacs(ended.details)) {
      const owners = statics.filter(host => hasMac(host, mac))
      const ids = owners.flatMap(host => this.idsSinceEnd(host, ended))
      const wasShared = atEnd.some(host => ids.includes(host.id) && hasMac(host, mac))
      if (owners.length > 0 && !wasShared) refuse('value-reassigned')
    }
  }

  private isServed(network: Network): boolean {
    const around = this.space.networks.filter(outer => isInside(network, outer))
    return [network, ...around].some(one => dhcpOf(one) !== null)
  }

  /** The ids that the host has had since the other allocation ended. Each move gives it a new one. */
  private idsSinceEnd(host: Allocation, ended: Allocation): number[] {
    const former = this.space.allocation(host.details?.movedFrom?.id ?? 0)
    if (former === undefined) return [host.id]
    const move = { revision: former.revision, timeMs: Number(former.releasedMs) }
    return isSinceEnd(move, ended) ? [host.id, ...this.idsSinceEnd(former, ended)] : [host.id]
  }
}
