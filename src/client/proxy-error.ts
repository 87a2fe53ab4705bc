// Describes an error response that does not come from a node, such as the HTML page of a load balancer.
import { STATUS_CODES } from 'node:http'

/** With these statuses, a node may have received the request before the proxy gave up. */
const GATEWAY_FAILURES: Readonly<Record<number, string>> = {
  502: 'got no valid response from a node',
  503: 'found no node that can answer',
  504: 'gave up waiting for a node',
}
/** Proxies that send no page, such as Envoy, give their reason in one short line. */
const PLAIN_REASON = /^[^<\n]{1,200}$/

export function describeProxyError(status: number, method: string, body: string): string {
  const quoted = PLAIN_REASON.test(body) ? `: "${body}"` : ''
  const failure = GATEWAY_FAILURES[status]
  if (failure === undefined) {
    const reason = quoted || ` "${STATUS_CODES[status] ?? status}"`
    return `a proxy or another server, not an IPAM node, answered${reason}. Check the server's URL and the proxy's settings`
  }
  const doubt = method === 'GET' ? '' : ' The change may have been made.'
  return `a load balancer or proxy ${failure}${quoted}.${doubt} Check that the nodes are running, or connect to a node directly`
}
