// Lists the routers and servers that DHCP settings refer to.

import { type HostSettings, NO_ROUTER, settingsOfRule } from '../../../lib/index.js'
import type { DhcpScope } from '../dhcp/scope.js'

export type ServerRole = 'router' | 'dns-server' | 'ntp-server' | 'boot-server'
export type NamedServer = { readonly ip: string; readonly role: ServerRole }
/** `rule` is the name of the rule, or null for the scope's own settings. */
export type ScopeServer = NamedServer & { readonly rule: string | null }

/** Lists each address once per role. The rules of a scope are not included. */
export function serversIn(settings: HostSettings | Partial<DhcpScope>): NamedServer[] {
  const { router, routes = [], dnsServers = [], ntpServers = [], boot } = settings
  return [
    ...withRole('router', [router, ...routes.map(({ via }) => via)]),
    ...withRole('dns-server', dnsServers),
    ...withRole('ntp-server', ntpServers),
    ...withRole('boot-server', [boot?.server]),
  ]
}

/** The scope's own servers, followed by those of each rule. */
export function serversOfScope(scope: Partial<DhcpScope>): ScopeServer[] {
  const ofRules = (scope.rules ?? []).flatMap(rule =>
    serversIn(settingsOfRule(rule)).map(server => ({ ...server, rule: rule.name })),
  )
  return [...serversIn(scope).map(server => ({ ...server, rule: null })), ...ofRules]
}

function withRole(role: ServerRole, ips: readonly (string | null | undefined)[]): NamedServer[] {
  return [...new Set(ips)].flatMap(ip => (ip && ip !== NO_ROUTER ? { ip, role } : []))
}
