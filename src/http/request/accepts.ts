// Content negotiation (RFC 9110, 12.5.1): how much a client wants one media type.
import { qualityOf } from './language.js'

/** @returns the q value (0 to 1) of the most specific matching media range; 1 if there is no header */
export function acceptQuality(accept: string | undefined, type: string): number {
  if (accept === undefined || accept.trim() === '') return 1
  const [mainType] = type.split('/')
  let quality = 0
  let bestSpecificity = 0
  for (const part of accept.split(',')) {
    const [range = '', ...parameters] = part.split(';').map(piece => piece.trim().toLowerCase())
    const specificity = [`*/*`, `${mainType}/*`, type].indexOf(range) + 1
    if (specificity <= bestSpecificity) continue
    bestSpecificity = specificity
    quality = qualityOf(parameters)
  }
  return quality
}

/** Whether the client prefers HTML to JSON; clients that accept anything get JSON. */
export function prefersHtml(accept: string | undefined): boolean {
  return acceptQuality(accept, 'text/html') > acceptQuality(accept, 'application/json')
}
