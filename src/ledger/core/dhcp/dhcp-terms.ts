// Checks the settings of a DHCP scope or a static address, and gives them in canonical form.
import {
  because,
  checkedHost,
  checkedRules,
  type DhcpRule,
  type HostSettings,
  isAsIfAbsent,
  isFailure,
  type SettingChecks,
  scopeFrom,
  settingsOfRule,
} from '../../../lib/index.js'
import { COMMAND_VERSION, DOMAIN_TEXT_VERSION } from '../../declarations/command-versions.js'
import { formatAddress, parseAddress } from '../../space/address/address-text.js'
import { formatCidr, parseCidr } from '../../space/address/cidr-text.js'
import { type Cidr, networkRange } from '../../space/address/range.js'
import { invalid, type Refused } from '../decision.js'
import { dnsNameOf } from '../dns/names.js'
import type { DhcpScope } from './scope.js'

/** Of several wrong settings these are named first, as old logs must give the same refusals. */
const NAMED_FIRST = ['leaseSeconds', 'boot']
const DOMAIN_BYTES_MAX = 255

/** Does not check the ranges, which need the network. */
export function readDhcpTerms(scope: DhcpScope, version = COMMAND_VERSION): DhcpScope | Refused {
  const first: Refused[] = []
  const others: Refused[] = []
  const terms = scopeFrom(({ key, name, check }) => {
    if (scope[key] === undefined || check === undefined) return scope[key]
    return check(scope[key], name, checksInto(NAMED_FIRST.includes(key) ? first : others, version))
  })
  return first[0] ?? others[0] ?? terms
}

/** The result may be empty. Whether its router lies in the network is for `checkRouter`. */
export function readHostTerms(
  host: HostSettings,
  version = COMMAND_VERSION,
): HostSettings | Refused {
  const refusals: Refused[] = []
  const terms = checkedHost(host, checksInto(refusals, version))
  return refusals[0] ?? terms
}

/** Does not check their ranges and routers, which need the network. */
export function readRuleTerms<Range>(
  rules: readonly DhcpRule<Range>[],
): { readonly rules: readonly DhcpRule<Range>[] } | Refused {
  const refusals: Refused[] = []
  const terms = checkedRules(rules, 'rules', checksInto(refusals, COMMAND_VERSION))
  return refusals[0] ?? { rules: terms }
}

/** Those of the scope and of its rules. */
export function checkRouters(scope: Partial<DhcpScope>, network: Cidr): Refused | null {
  const ofRules = (scope.rules ?? []).map((rule, at) =>
    checkRouter(settingsOfRule(rule), network, `rules[${at}].settings.router`),
  )
  return checkRouter(scope, network) ?? ofRules.find(refused => refused !== null) ?? null
}

/** A client can only use a router on its own wire. @param network the one whose mask the client gets */
export function checkRouter(
  { router }: Pick<HostSettings, 'router'>,
  network: Cidr,
  field = 'router',
): Refused | null {
  const ip = parseAddress(router ?? '')?.value
  if (ip === undefined) return null
  const { first, last } = networkRange(network)
  const isUsable = last - first > 1n ? first < ip && ip < last : first <= ip && ip <= last
  return isUsable
    ? null
    : invalid(field, router, `must be the address of a host in ${formatCidr(network)}`)
}

/**
 * Option 15 as it is stored; null if it cannot be. It is only sent, and names nothing here. Its spaces are as an import
 * leaves them, so that an export comes back the same.
 */
export function domainTextOf(text: string): string | null {
  const line = text.trim().replace(/\s+/g, ' ')
  const isSendable = /^[^\p{Cc}\p{Cs}]+$/u.test(line) && Buffer.byteLength(line) <= DOMAIN_BYTES_MAX
  return isSendable ? (dnsNameOf(line) ?? line) : null
}

function checksInto(refusals: Refused[], version: number): SettingChecks {
  const refuse: SettingChecks['refuse'] = (field, value, reason) => {
    refusals.push(invalid(field, value, reason))
    return ''
  }
  const dnsName: SettingChecks['dnsName'] = (field, text) =>
    dnsNameOf(text) ?? refuse(field, text, because('dns-name'))
  return {
    version,
    refuse,
    address(field, text) {
      const parsed = parseAddress(text)
      if (parsed?.family === 4) return formatAddress(4, parsed.value)
      return refuse(field, text, because('ipv4'))
    },
    dnsName,
    domain(field, text) {
      if (version < DOMAIN_TEXT_VERSION) return dnsName(field, text)
      const reason = `must be a text of 1 to ${DOMAIN_BYTES_MAX} bytes, without control characters`
      return domainTextOf(text) ?? refuse(field, text, reason)
    },
    place(field, text) {
      const parsed = parseCidr(text.includes('/') ? text : `${text}/32`)
      if (!isFailure(parsed) && parsed.family === 4) return formatCidr(parsed)
      return refuse(field, text, 'must be an IPv4 network or address, such as 10.0.1.0/24')
    },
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
