// What the hosts of a DHCP server's file make of their addresses: the first gives its settings, the others their MACs.
import { isIPv4 } from 'node:net'
import { OTHER_MACS_MAX } from '../../../ledger/index.js'
import { IMPORTED_TAG } from '../../../lib/index.js'
import { isHostname } from '../../cells/field-limits.js'
import { clause } from '../../clauses/clause.js'
import type { LostHost } from '../../loss.js'
import type { Fields, ParsedRow } from '../../rows.js'
import type { Place } from './carry.js'
import { type CarriedScope, carryHost } from './carry-host.js'
import type { CarriedSubnet } from './carry-subnet.js'
import type { Condition } from './conditions.js'
import { loseDifferences } from './differences.js'
import type { Lose } from './losses.js'
import type { Settings, Source } from './settings.js'

export type FileHost = LostHost & {
  readonly source: Source
  /** Its address was found by a name, which it keeps. */
  readonly isLookedUp?: boolean
  /** How the old server knows it, if not by its MAC alone. */
  readonly identity?: Condition | undefined
  /** Without an address, it holds only in the subnets that have this among their realms. */
  readonly realm?: unknown
}
/** The subnet of a host. */
export type Home = CarriedScope &
  Omit<Place, 'source'> &
  Pick<CarriedSubnet, 'ofHost' | 'pinned'> & { readonly cidr: string | null }
type Static = {
  readonly macs: string[]
  readonly fields: Fields
  /** Whether the old server told the host its name. */
  readonly isNameSent: boolean
  /** Made again when needed, as a file may have a great many hosts. */
  readonly settings: () => Settings
}

export class StaticAddresses {
  readonly #byAddress = new Map<string, Static>()
  /** By subnet and MAC. */
  readonly #addresses = new Map<string, string>()
  /** The addresses that are a range for one host. */
  readonly #pinned = new Set<string | null>()

  /** @returns the settings that its address gets by it */
  add(host: FileHost, all: () => Settings, home: Home): Fields {
    const { name, ip, mac, source, isLookedUp } = host
    if (home.pinned.has(host)) {
      this.#pinned.add(ip)
      return {}
    }
    const lose: Lose = (from, harm) => home.lose(from, harm, host)
    const settings = () => home.ofHost(all(), mac, () => {}).settings
    const flaw = this.#flawOf(host, home.cidr)
    if (flaw) home.lose(source, { effect: clause(flaw), parts: ['address'] }, host)
    const first = this.#byAddress.get(ip ?? '')
    if (flaw || ip === null || mac === null || first) {
      if (first && !flaw && mac && !first.macs.includes(mac)) first.macs.push(mac)
      const gets = first && !flaw ? first.settings() : home.settings
      loseDifferences(
        settings(),
        gets,
        host,
        home.lose,
        first && !flaw ? clause('row-loss-first-mac') : undefined,
      )
      return {}
    }
    const hostname = name !== null && !isLookedUp && isHostname(name) ? name : null
    const own = home.ofHost(all(), mac, lose)
    const fields = {
      ...carryHost(own.settings, home, { ...home, source, lose, hostname }),
      ...own.fields,
    }
    const isNameSent = (fields.dhcp_send_hostname ?? home.customFields.dhcp_send_hostname) === true
    this.#byAddress.set(ip, { macs: [mac], fields, isNameSent, settings })
    return fields
  }

  /** Adds settings and further MACs to a host's row, or leaves it out if another row has its MAC. */
  complete(parsed: ParsedRow): ParsedRow {
    if (!('item' in parsed) || parsed.item.type !== 'address') return parsed
    const { item, row, sheet, cells } = parsed
    if (item.mac === null && item.tags.includes('status=reserved') && this.#pinned.delete(item.ip))
      return { ...parsed, item: { ...item, tags: [IMPORTED_TAG] } }
    const found = this.#byAddress.get(item.ip)
    if (found === undefined || item.mac === null || !item.tags.includes('status=reserved'))
      return parsed
    const [mac = '', ...otherMacs] = found.macs
    if (item.mac !== mac) {
      const reason = [
        otherMacs.includes(item.mac)
          ? clause('row-further-mac', { mac })
          : clause('row-loss-second-mac'),
      ]
      return { row, sheet, cells, result: 'left-out', type: 'address', value: item.ip, reason }
    }
    return {
      ...parsed,
      item: {
        ...item,
        nameFrom: found.isNameSent ? 'sent' : 'label',
        dhcpSettings: found.fields,
        ...(otherMacs.length > 0 && { otherMacs }),
      },
    }
  }

  #flawOf({ ip, mac }: FileHost, cidr: string | null) {
    if (ip === null) return null
    if (!isIPv4(ip)) return 'row-bad-address'
    if (mac === null) return 'row-loss-no-mac'
    const { macs = [] } = this.#byAddress.get(ip) ?? {}
    if (macs.length > OTHER_MACS_MAX && !macs.includes(mac)) return 'row-loss-second-mac'
    const key = `${cidr ?? ip} ${mac}`
    if (!this.#addresses.has(key)) this.#addresses.set(key, ip)
    return this.#addresses.get(key) === ip ? null : 'row-loss-second-address'
  }
}
