// Whether /api/v1 needs a token: the option `auth.core`, and its default.
import type { Config, OptionValues } from './load.js'
import { ConfigError, type HostPort, isLoopbackHost } from './values.js'

type CoreAuthMode = Config['coreAuthMode']

/**
 * The value of `auth.core`, or else the one that `http.public_url` implies. A node cannot tell the clients of a proxy
 * that adds no forwarding headers from local ones, so a public URL on another host requires a token from all.
 */
export function chosenCoreAuth(values: Partial<OptionValues>): CoreAuthMode | null {
  const chosen = values['auth.core'] as CoreAuthMode | null | undefined
  const host = URL.parse(String(values['http.public_url']))?.hostname.replace(/^\[|\]$/g, '')
  const isPublic = host !== undefined && !isLoopbackHost(host) && !host.endsWith('.localhost')
  return chosen ?? (isPublic ? 'required' : null)
}

/** Without a choice, a node on loopback is open. @throws ConfigError for any other node */
export function coreAuthModeOf(values: OptionValues, listen: readonly HostPort[]): CoreAuthMode {
  const chosen = values['auth.core'] as CoreAuthMode | null
  if (chosen !== null) return chosen
  const exposed = listen.find(({ host }) => !isLoopbackHost(host))
  if (exposed === undefined) return 'open'
  throw new ConfigError(
    `refusing to listen on ${exposed.host}:${exposed.port} without a choice of auth.core: everybody who can reach it could change ` +
      'every address. Set auth.core: required, or auth.core: open if a proxy in front authenticates (IPAM_AUTH_CORE works too).',
  )
}
