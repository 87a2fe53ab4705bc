// What DHCP servers tell their clients, as the custom fields from which a take-over makes a scope.
import { DHCP_LEASE_SECONDS, DHCP_LIST_MAX, leaseHolder, parseAddress } from '../../ledger/index.js'
import { cidrOf } from '../cidr-cell.js'
import { uncoded } from '../clauses/clause.js'
import { excerptOf } from '../fitting.js'
import type { RowEmitter } from '../row-emitter.js'
import type { AddressItem, Fields, Held } from '../rows.js'

/** `name` is the server's own word, or an option's code. */
export type Setting = { readonly name: string; readonly values: readonly string[] }
/** @returns null if a scope cannot have those values */
type ValueReader = (values: readonly string[]) => Fields[string] | null

const NAMES_MAX = 40

const isIpv4 = (text = '') => parseAddress(text)?.family === 4
const isDomain = (text: string) => /^[\w-]+(?:\.[\w-]+)*\.?$/.test(text)
const listOf =
  (isValid: (text: string) => boolean, max = DHCP_LIST_MAX): ValueReader =>
  values =>
    values.length > 0 && values.length <= max && values.every(isValid) ? values.join(', ') : null
const file = listOf(text => /^[ -~]{1,127}$/.test(text), 1)

const readers: readonly (readonly [names: RegExp, fields: string, read: ValueReader])[] = [
  [/^(?:default-lease-time|valid-lifetime|lease-time)$/, 'lease_time', secondsOf],
  [/^(?:domain-name-servers|dns-server|6)$/, 'dns_servers', listOf(isServer)],
  [/^(?:domain-name|15)$/, 'domain', listOf(isDomain, 1)],
  [/^(?:ntp-servers?|42)$/, 'ntp_servers', listOf(isServer)],
  [/^(?:domain-search|119)$/, 'search', listOf(isDomain)],
  [/^(?:(?:rfc3442-)?classless-static-routes?|121)$/, 'routes', routesOf],
  [/^ignore-client-uids$/, 'ignore_client_id', ([flag = '']) => /^(?:true|on)$/i.test(flag)],
  [/^match-client-id$/, 'ignore_client_id', ([flag]) => flag === 'false'],
  [/^next-server$/, 'boot_server', listOf(isServer, 1)],
  [/^(?:filename|boot-?file-name|67)$/, 'boot_bios boot_uefi boot_arm64', file],
]

/** The settings of one file, and a note on what it has besides. */
export class DhcpSettings {
  readonly #leftOut = new Set<string>()

  constructor(readonly rows: RowEmitter) {}

  /** @param settings of two for one field, the later counts */
  fieldsOf(settings: readonly Setting[]): Fields {
    const fields = new Map<string, Fields[string]>()
    for (const { name, values } of settings) {
      const [, names, read] = readers.find(([pattern]) => pattern.test(name)) ?? []
      const value = read?.(values) ?? null
      if (value === null) this.leaveOut(read ? `${name} ${values.join(' ')}` : name)
      else if (names === 'lease_time' && String(value) !== values[0])
        this.leaveOut(`a lease time of ${values[0]} s, which becomes ${value} s`)
      for (const field of names?.split(' ') ?? [])
        if (value === null || value === false) fields.delete(`dhcp_${field}`)
        else fields.set(`dhcp_${field}`, value)
    }
    return Object.fromEntries(fields)
  }

  leaveOut(what: string): void {
    this.#leftOut.add(excerptOf(/^\d+$/.test(what) ? `option ${what}` : what))
  }

  finish(): void {
    const names = [...this.#leftOut]
    const shown = names.slice(0, NAMES_MAX).join(', ') + (names.length > NAMES_MAX ? ' …' : '')
    if (shown !== '') this.rows.note(uncoded(`DHCP settings that are not taken over: ${shown}.`))
  }
}

/** dnsmasq means itself by 0.0.0.0. */
function isServer(text: string): boolean {
  return isIpv4(text) && text !== '0.0.0.0'
}

function secondsOf([text = '']: readonly string[]): number | null {
  if (!/^\d+$/.test(text)) return null
  return Math.min(Math.max(Number(text), DHCP_LEASE_SECONDS.min), DHCP_LEASE_SECONDS.max)
}

/** From pairs of a CIDR and a router, or the bytes of RFC 3442. A scope adds the default route by itself. */
function routesOf(values: readonly string[]): string | null {
  const words = values.flatMap(value => value.split(/[\s-]+/))
  const routes: string[] = []
  const take = (count: number) => words.splice(0, count)
  while (words.length > 0) {
    const [first = ''] = take(1)
    const isBytes = /^\d+$/.test(first)
    const octets = isBytes ? take(Math.ceil(Number(first) / 8)) : []
    const cidr = cidrOf(
      isBytes ? `${[...octets, 0, 0, 0, 0].slice(0, 4).join('.')}/${first}` : first,
    )
    const via = take(isBytes ? 4 : 1).join('.')
    if (cidr === null || !isIpv4(via) || routes.length === DHCP_LIST_MAX) return null
    if (cidr !== '0.0.0.0/0') routes.push(`${cidr} via ${via}`)
  }
  return routes.join(', ') || null
}

/**
 * A lease needs a holder only if it ends, and its client identifier is not the usual one.
 * @param id bytes in hex, with colons
 */
export function heldBy(
  id: string,
  { mac, expiresMs }: Pick<AddressItem, 'mac' | 'expiresMs'>,
): Held {
  if (mac === null || expiresMs === null || !/^[\da-f]{1,2}(?::[\da-f]{1,2})+$/i.test(id)) return {}
  const key = id.toLowerCase().replace(/\b\w\b/g, '0$&')
  return key === `01:${mac}` ? {} : { holders: [leaseHolder(key.replaceAll(':', ''))] }
}
