// A static address's own DHCP settings, as far as dhcpd, Kea and dnsmasq's file of hosts can hold them.
import { isDeepStrictEqual } from 'node:util'
import {
  type CustomFields,
  DEFAULT_DHCP_SCOPE,
  fieldsOfHost,
  hostOfFields,
  routeBytesOf,
  scopeOfFields,
} from '../../ledger/index.js'
import {
  type HostSettings,
  hostFrom,
  NO_BOOT,
  NO_ROUTER,
  standardOption,
  TIMER_OPTIONS,
  usualOption,
  withHostSettings,
} from '../../lib/index.js'
import type { Entry } from '../entry.js'
import type { Warnings } from '../warnings.js'
import { keaBoot, keaOptions } from './kea-settings.js'

const [HOSTNAME, ROUTES] = [12, 121]

/** What a server is told, and the names of the fields that it is not. */
type Carried<Form> = { readonly carried: Form; readonly leftOut: readonly string[] }

export function ownSettingsOf({ dhcp_host_settings: fields }: Entry): HostSettings | null {
  return fields === undefined ? null : hostOfFields(fields as CustomFields)
}

/** dhcpd and Kea send a host's name if they are given one. */
export function withholdsName(own: HostSettings | null): boolean {
  return own?.sendHostname === false || own?.options?.some(({ code }) => code === HOSTNAME) === true
}

/** The parts at the end of its line. Options would need lines in another file. */
export function dnsmasqParts({
  leaseSeconds,
  sendHostname,
  ...others
}: HostSettings): Carried<string[]> {
  return {
    carried: leaseSeconds === undefined ? [] : [String(leaseSeconds)],
    leftOut: namesOf({ ...others, ...(sendHostname === false && { sendHostname }) }),
  }
}

/** The members of its reservation. Kea has no times there, and before 2.4 cannot hold a subnet's option back. */
export function keaMembers(entry: Entry, own: HostSettings, warnings: Warnings): Carried<object> {
  const { scope, merged } = settingsAround(entry, own)
  const inherited = keaOptions(scope, scope.router || null)
  const data = keaOptions(merged, merged.router || null).filter(
    option => !inherited.some(other => isDeepStrictEqual(option, other)),
  )
  const leftOut = hostFrom(({ key }) => {
    if (key === 'options') return own.options?.filter(({ code }) => TIMER_OPTIONS.includes(code))
    const isNone = (value: unknown) =>
      String(value ?? '') === '' || (key === 'router' && value === NO_ROUTER)
    return key === 'leaseSeconds' || (isNone(own[key]) && !isNone(scope[key]))
      ? own[key]
      : undefined
  })
  return {
    carried: {
      ...keaBoot(own.boot, String(entry.address), warnings),
      ...(data.length > 0 && { 'option-data': data }),
    },
    leftOut: namesOf(leftOut),
  }
}

/** The statements of its declaration. */
export function dhcpdStatements(entry: Entry, own: HostSettings): Carried<string[]> {
  const { leaseSeconds, boot = NO_BOOT, options = [], alwaysSend = [] } = own
  const { routes, router } = settingsAround(entry, own).merged
  const sentRouter = router && router !== NO_ROUTER ? router : null
  const named = {
    routers: own.router && (sentRouter ?? ''),
    'domain-name-servers': own.dnsServers?.join(', '),
    'domain-name': own.domain && quoted(own.domain),
    'ntp-servers': own.ntpServers?.join(', '),
    'domain-search': own.search?.map(quoted).join(', '),
  }
  // The routes include the one through its router.
  const hasRoutes = own.routes !== undefined || (own.router !== undefined && routes.length > 0)
  const statements = [
    ...['min', 'default', 'max'].map(
      which => leaseSeconds && `${which}-lease-time ${leaseSeconds}`,
    ),
    ...Object.entries(named).map(
      ([name, text]) => text !== undefined && `option ${name} ${text || '= null'}`,
    ),
    hasRoutes &&
      `option unknown-${ROUTES} = ${routes.length === 0 ? 'null' : quoted(Buffer.from(routeBytesOf(routes, sentRouter)))}`,
    ...options.map(
      ({ code, hex }) => hex && `option ${dhcpdNameOf(code)} = ${quoted(Buffer.from(hex, 'hex'))}`,
    ),
    boot.server && `next-server ${boot.server}`,
    boot.file && `filename ${quoted(boot.file)}`,
  ]
  const leftOut = namesOf({
    ...(own.boot && { boot }),
    alwaysSend,
    options: options.filter(({ hex }) => hex === ''),
  })
  return {
    carried: statements.filter(Boolean).map(String),
    leftOut: leftOut.filter(name => name !== 'boot_server' && name !== 'boot_file'),
  }
}

/** Its network's settings, with the gateway as their router, and what holds for the host. */
function settingsAround({ gateway = '', dhcp_settings: fields = {} }: Entry, own: HostSettings) {
  const given = scopeOfFields(fields as CustomFields)
  const scope = { ...DEFAULT_DHCP_SCOPE, ...given, router: given.router || String(gateway) }
  return { scope, merged: withHostSettings(scope, own) }
}

function namesOf(settings: HostSettings): string[] {
  return Object.keys(fieldsOfHost(settings)).map(name => name.replace('dhcp_', ''))
}

/** `unknown-N` needs no definition, which might clash with one in the including file. */
function dhcpdNameOf(code: number): string {
  const name = usualOption(code)?.name
  return name && standardOption('dhcpd', name)?.code === code ? name : `unknown-${code}`
}

/** As a string of dhcpd.conf. */
function quoted(value: string | Buffer): string {
  const escaped = Buffer.from(value)
    .toString('latin1')
    .replace(/[^ -~]|["\\]/g, byte => `\\${byte.charCodeAt(0).toString(8).padStart(3, '0')}`)
  return `"${escaped}"`
}
