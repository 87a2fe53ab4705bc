// The options of the proxy through which a node reaches identity providers and webhook receivers.
import type { ConfigSources, OptionValues } from './load.js'
import { type Exemption, parseExemption } from './no-proxy.js'
import type { OptionSpec } from './option-table.js'

export const outboundOptions = [
  {
    key: 'outbound.proxy',
    type: 'proxy',
    default: null,
    unset: 'direct connections',
    help: 'URL of the HTTP proxy for OpenID Connect, the keys of workload issuers and webhooks, such as http://proxy.example.com:3128. It may contain a user name and password. Traffic between nodes never uses the proxy',
  },
  {
    key: 'outbound.no_proxy',
    type: 'destinations',
    default: null,
    help: 'Destinations that are reached without the proxy: domains with their subdomains, addresses and CIDRs. A domain or address may have a port',
  },
] as const satisfies readonly OptionSpec[]

export type OutboundConfig = {
  /** The proxy's URL, which may contain credentials; null if there is no proxy. */
  readonly proxy: string | null
  readonly exemptions: readonly Exemption[]
  /** The name of a variable that gives other programs a proxy, if one is set. Errors mention it. */
  readonly proxyVariable: string | null
}

const PROXY_VARIABLES = ['HTTPS_PROXY', 'https_proxy', 'HTTP_PROXY', 'http_proxy']

export function outboundOf(
  values: OptionValues,
  environment: ConfigSources['environment'],
): OutboundConfig {
  const entries = (values['outbound.no_proxy'] ?? []) as readonly string[]
  return {
    proxy: values['outbound.proxy'] as string | null,
    exemptions: entries.flatMap(entry => parseExemption(entry) ?? []),
    proxyVariable: PROXY_VARIABLES.find(name => environment[name]) ?? null,
  }
}
