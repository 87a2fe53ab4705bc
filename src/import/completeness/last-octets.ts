// Decides which network a text such as `.2 - .49` belongs to. A guess would reserve addresses in the wrong place.

import { addressesIn, NEVER_INVENTORY } from './address-finder.js'

/** Last octets fit more than one address in a network that is larger than this. */
const PREFIX_LENGTH_MIN = 24

/** Follows the rows of one sheet from the top. */
export class LastOctetContext {
  /** The first three octets that the nearest title names, unless a row since then has named other ones. */
  #ofTitle: string | null = null

  /** @returns an address whose first three octets apply to the row, or null if none or several could */
  nearAddress(texts: readonly string[]): string | null {
    const [own, ...others] = prefixesIn(texts)
    const prefix = own === undefined ? this.#ofTitle : own
    return prefix === null || others.length > 0 ? null : `${prefix}.0`
  }

  enter(texts: readonly string[]): void {
    const isTitle = texts.filter(Boolean).length === 1
    // In a table, only a CIDR names another network. A plain address may be that of a DNS server.
    const relevant = isTitle ? texts : texts.filter(text => text.includes('/'))
    if (relevant.length === 0 || (!isTitle && this.#ofTitle === null)) return
    const [first, ...others] = prefixesIn(relevant)
    if (first === undefined) return
    const isOnlyOne = others.length === 0 && (isTitle || first === this.#ofTitle)
    this.#ofTitle = isOnlyOne ? first : null
  }
}

/**
 * The first three octets of the networks in the texts, or else of their first address.
 * @returns `[null]` if the only networks are larger than a /24
 */
function prefixesIn(texts: readonly string[]): (string | null)[] {
  const found = texts
    .flatMap(text => [...addressesIn(text)])
    .filter(({ ip }) => !ip.includes(':') && !NEVER_INVENTORY.test(ip))
  const prefixOf = ({ ip }: { readonly ip: string }): string => ip.replace(/\.\d+$/, '')
  const networks = found.filter(({ prefixLength }) => (prefixLength ?? 0) >= PREFIX_LENGTH_MIN)
  if (networks.length > 0) return [...new Set(networks.map(prefixOf))]
  const host = found.find(({ ip, prefixLength }) => prefixLength === null || !ip.endsWith('.0'))
  if (host !== undefined) return [prefixOf(host)]
  return found.length > 0 ? [null] : []
}
