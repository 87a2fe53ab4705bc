// A prefix's site is set through `site` by clients for NetBox before 4.2, and through `scope_id` by later ones. Only the
// later ones remove it by omitting it from a PUT, so the network records whether its site was set as a scope.

import type { Network } from '../../../../ledger/index.js'
import { tagValue } from '../../../../lib/index.js'
import type { Body } from '../bodies.js'
import type { Context } from '../context.js'

type SiteInput = {
  readonly scope_id?: string | null | undefined
  readonly site?: string | null | undefined
}

export function impliedScope(network: Network, body: Body, context: Context): Body {
  const site = tagValue(network.tags, 'site')
  if (site === null || body.site !== undefined) return {}
  const isScope = network.scopeSite === site
  // A client that repeats the scope manages it from then on, whoever set the site.
  if (body.scope_id != null) return isScope ? {} : { scope_id: body.scope_id }
  const removesScope = body.scope_type === null || (isScope && body.scope_type === undefined)
  return context.call.request.method === 'PUT' && removesScope ? { scope_id: null } : {}
}

/** The network's `scopeSite` after the request; undefined if that is unchanged. @param old null for a new network */
export function scopeSiteAfter(
  old: Network | null,
  { scope_id: scope, site }: SiteInput,
): string | null | undefined {
  const namesSite = scope !== undefined || site !== undefined
  if (!namesSite) return undefined
  const scopeSite = site == null ? (scope ?? null) : null
  return scopeSite === (old?.scopeSite ?? null) ? undefined : scopeSite
}
