// Content negotiation (RFC 9110, 12.5.1).
import Negotiator from 'negotiator'

/** Whether the client prefers HTML to JSON; clients that accept anything get JSON. */
export function prefersHtml(accept: string | undefined): boolean {
  const negotiator = new Negotiator({ headers: { accept } })
  return negotiator.mediaType(['application/json', 'text/html']) === 'text/html'
}
