// Applies the target policy to a webhook's URL, and to the addresses of its host name.
import dns, { type LookupAddress } from 'node:dns'
import { isIP, type LookupFunction } from 'node:net'
import { orAborted } from '../../lib/index.js'
import { RefusedTargetError } from './delivery-errors.js'
import type { TargetPolicy } from './target-policy.js'

/** @throws RefusedTargetError */
export function checkedUrl(text: string, policy: TargetPolicy): URL {
  if (!URL.canParse(text)) throw new RefusedTargetError('the URL cannot be read')
  const url = new URL(text)
  if (url.protocol !== 'http:' && url.protocol !== 'https:')
    throw new RefusedTargetError('only http and https URLs are sent to')
  // IP literals bypass the DNS lookup, so they are checked here.
  const host = hostOf(url)
  if (isIP(host) !== 0 && !policy.allows(host)) throw refusedTargetError(host, host)
  return url
}

/** A DNS lookup that returns only the addresses that the policy allows. */
export function lookupWith(policy: TargetPolicy): LookupFunction {
  return (hostname, options, done) => {
    dns.lookup(hostname, { ...options, all: true }, (error, found) => {
      if (error !== null) return done(error, [])
      const allowed = found.filter(({ address }) => policy.allows(address))
      const [first] = allowed
      if (first === undefined) return done(refusedTargetError(hostname, found[0]?.address), [])
      return options.all === true ? done(null, allowed) : done(null, first.address, first.family)
    })
  }
}

/**
 * A proxy resolves the name again and may choose any of its addresses, so the policy must allow them all.
 * @param patience once it is aborted, the name counts as unresolved
 * @throws RefusedTargetError
 */
export async function checkProxiedName(
  url: URL,
  {
    policy,
    allowsUnresolved,
  }: { readonly policy: TargetPolicy; readonly allowsUnresolved: boolean },
  patience: AbortSignal,
): Promise<void> {
  const host = hostOf(url)
  if (isIP(host) !== 0) return
  const found = await orAborted(addressesOf(host), patience).catch(() => [])
  const refused = found.find(({ address }) => !policy.allows(address))
  if (refused !== undefined) throw refusedTargetError(host, refused.address)
  if (found.length === 0 && !allowsUnresolved)
    throw new RefusedTargetError(
      'the name does not resolve on this node; set webhooks.allow_unresolved to let the proxy resolve it',
    )
}

/** `dns.promises` would bypass the node's replacement of `dns.lookup`. */
function addressesOf(hostname: string): Promise<readonly LookupAddress[]> {
  return new Promise(resolve =>
    dns.lookup(hostname, { all: true }, (error, found) => resolve(error === null ? found : [])),
  )
}

function hostOf(url: URL): string {
  return url.hostname.replace(/^\[|\]$/g, '')
}

function refusedTargetError(host: string, address = 'no address'): RefusedTargetError {
  const target = address === host ? host : `${host} (${address})`
  return new RefusedTargetError(`webhooks are not sent to ${target}`)
}
