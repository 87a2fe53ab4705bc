// Checks the settings of a DHCP scope, and gives them in canonical form.
import { isAsIfAbsent, isFailure, type SettingChecks, scopeFrom } from '../../../lib/index.js'
import { invalid, type Refused } from '../../core/decision.js'
import type { DhcpScope } from '../../core/dhcp/scope.js'
import { dnsNameOf } from '../../core/names/names.js'
import { formatAddress, parseAddress } from '../../space/address/address-text.js'
import { formatCidr, parseCidr } from '../../space/address/cidr-text.js'

/** Of several wrong settings these are named first, as old logs must give the same refusals. */
const NAMED_FIRST = ['leaseSeconds', 'boot']

/** Does not check the ranges, which need the network. */
export function readDhcpTerms(scope: DhcpScope): DhcpScope | Refused {
  const first: Refused[] = []
  const others: Refused[] = []
  const terms = scopeFrom(({ key, name, check }) => {
    if (scope[key] === undefined || check === undefined) return scope[key]
    return check(scope[key], name, checksInto(NAMED_FIRST.includes(key) ? first : others))
  })
  return first[0] ?? others[0] ?? terms
}

function checksInto(refusals: Refused[]): SettingChecks {
  const refuse: SettingChecks['refuse'] = (field, value, reason) => {
    refusals.push(invalid(field, value, reason))
    return ''
  }
  return {
    refuse,
    address(field, text) {
      const parsed = parseAddress(text)
      if (parsed?.family === 4) return formatAddress(4, parsed.value)
      return refuse(field, text, 'must be an IPv4 address')
    },
    dnsName: (field, text) => dnsNameOf(text) ?? refuse(field, text, 'must be a DNS name'),
    cidr(field, text) {
      const parsed = parseCidr(text)
      if (isFailure(parsed)) return refuse(field, text, parsed.reason)
      return parsed.family === 4 ? formatCidr(parsed) : refuse(field, text, 'must be IPv4')
    },
  }
}

/** The scope to store, in which an added setting that was omitted keeps its value. */
export function scopeAfter(old: DhcpScope | null, asked: DhcpScope, version: number): DhcpScope {
  return scopeFrom(setting => {
    const { key, initial, added } = setting
    if (added === undefined) return asked[key]
    if (version < added.version) return undefined
    const value = asked[key] ?? (old === null ? initial : old[key])
    // An older scope that is sent back as it was shown does not change, and history does not list what nobody uses.
    const mayLack = (old !== null && old[key] === undefined) || isAsIfAbsent(setting, initial)
    return mayLack && isAsIfAbsent(setting, value) ? undefined : value
  })
}
