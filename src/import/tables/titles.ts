// Extracts the network, gateway and VLAN from the title rows above a table.
import { readAddress } from '../cells/address-cell.js'
import { cidrOf, contains } from '../cells/cidr-cell.js'
import { isShortAddress } from '../cells/short-address.js'
import { readVlan } from '../cells/vlan-cell.js'
import { addressesIn } from '../completeness/address-finder.js'
import type { RowEmitter } from '../row-emitter.js'
import { isAddress } from './column-uses.js'
import { meaningOf } from './header-words.js'
import { type SheetRow, textOf } from './sheet.js'
import type { Columns } from './table-row.js'

const OCTETS = '\\d{1,3}(?:\\.\\d{1,3}){3}'
/** `10.0.0.0/24`, `10.0.0.0 255.255.255.0`, `10.0.0.0, Maske 255.255.255.0` */
const NETWORK = new RegExp(
  `(${OCTETS}|[0-9a-f]{1,4}:[0-9a-f:]{1,38})\\s*(?:/\\s*|[,;(]?\\s*(?:\\p{L}+:?\\s+)?(?=255\\.))(${OCTETS}|\\d{1,3})`,
  'iu',
)
const VLAN = /\bvlan(?:[\s-]?id)?[:\s]*(\d+)/i
const GATEWAY = new RegExp(`\\b(?:gateway|gw|router|passerelle)\\b\\D{0,20}(${OCTETS})`, 'i')
/** Titles that are only remarks: `As of: 12.03.2026`, `# Exported` */
const REMARK = /^#|^[\p{L}\d ]{1,30}:/u
/** Running text, of which no part is a name. */
const SENTENCE = /[.!?]$|[\d)`][.!?] |\b(?:is|are|uses?|has|ist|sind|est) /
/** `192.168.1.x` */
const WILDCARD = /\b(\d{1,3}\.\d{1,3}\.\d{1,3})\.(?:x{1,3}\b|\*)(?:\/24)?/i
/** The first word of a heading, in English, German or French. */
const HEADING_START = /^(?:vlan|(?:sub)?net(?:work|z|zwerk)?\b|réseau)/i
const DESCRIPTION_MAX = 200
const TITLE_CHARACTERS_MAX = 1000

type Title = { readonly row: number; readonly text: string }

/**
 * Adds the network that each title names.
 * @returns the CIDR of the table below: null if there is none, or if the titles name several that are not nested
 */
export function readTitles(titles: readonly SheetRow[], rows: RowEmitter): string | null {
  const texts = titles.map(({ row, cells }) => ({ row, text: tidy(cells.map(textOf).join(' ')) }))
  const named = texts.flatMap((title, at) => {
    const cidr = networkIn(title.text)
    // Prose also gives hosts with their masks. A default route or a single host is not a network of the plan.
    if (
      titles[at]?.role === 'prose' &&
      !title.text.toLowerCase().includes(cidr?.split('/')[0] ?? '')
    )
      return []
    return cidr === null || /\/(?:0|128)$|\.\d+\/32$/.test(cidr) ? [] : [{ ...title, at, cidr }]
  })
  const own = innermostOf(named.map(({ cidr }) => cidr))
  const findAll = (pattern: RegExp) => texts.flatMap(({ text }) => pattern.exec(text)?.[1] ?? [])
  const [gateways, vlans] = [findAll(GATEWAY), new Set(findAll(VLAN))]
  const kept: unknown[] = []
  for (const [n, { row, text, at, cidr }] of named.entries()) {
    const above = cidr === own ? texts.slice((named[n - 1]?.at ?? -1) + 1, at) : []
    const vlan = VLAN.exec(text)?.[1] ?? (cidr === own && vlans.size === 1 ? [...vlans].join() : '')
    const isHost = (ip: string): boolean =>
      contains(cidr, readAddress(ip) ?? '') && !cidr.startsWith(`${ip}/`)
    const network = {
      cidr,
      description: descriptionIn(text, above)?.slice(0, DESCRIPTION_MAX) ?? null,
      gateway: readAddress(gateways.find(isHost) ?? ''),
      vlanId: readVlan(vlan).id,
    }
    rows.network(row, network)
    kept.push(network.description, network.vlanId && `vlan ${network.vlanId}`)
  }
  noteUnreadFacts(titles, kept.join('\n').toLowerCase(), rows)
  return own
}

/** Names the labels of facts such as "Location, Lund" that no network got. Addresses are reported elsewhere. */
function noteUnreadFacts(titles: readonly SheetRow[], kept: string, rows: RowEmitter): void {
  for (const { cells } of titles) {
    const [label = '', ...values] = cells.map(textOf).filter(Boolean)
    const isLost = (text: string): boolean =>
      !kept.includes(tidy(text).toLowerCase()) &&
      meaningOf(text) === null &&
      [...addressesIn(tidy(text))].length === 0
    if (values.some(isLost)) rows.unreadTitles.add(label.replace(/:$/, ''))
  }
}

/** The network that lies in all others of its family. Of a dual-stack pair, it is the IPv4 one. */
function innermostOf(cidrs: readonly string[]): string | null {
  const ipv4 = cidrs.filter(cidr => !cidr.includes(':'))
  const lengthOf = (cidr: string) => Number(cidr.split('/')[1])
  const sorted = (ipv4.length > 0 ? ipv4 : cidrs).toSorted((a, b) => lengthOf(b) - lengthOf(a))
  const [inner = ''] = sorted
  return sorted.every(cidr => contains(cidr, inner.split('/')[0] ?? '')) ? inner || null : null
}

/** What the title says after or before its network, or else the title above it. */
function descriptionIn(text: string, above: readonly Title[]): string | null {
  if (SENTENCE.test(text)) return null
  const match = NETWORK.exec(text)
  const after = text
    .slice((match?.index ?? 0) + (match?.[0].length ?? 0))
    .replace(/[(,;\s]*\b(?:vlan|gateway|gw|router)\b.*$/i, '')
    .replace(/^[\s:,)`*–—-]+/, '')
    .trim()
  const [before, title] = [nameBefore(text), nearestTitle(above)]
  return after || (REMARK.test(text) ? (title ?? before) : (before ?? title))
}

export function networkIn(text: string): string | null {
  const [, address, mask] = NETWORK.exec(tidy(text)) ?? []
  return address === undefined ? null : cidrOf(`${address}/${mask}`)
}

/**
 * Recognizes a heading inside a table that names the network of the rows below it: "VLAN 20 (10.0.20.0/24)".
 * @returns the row's cells in this table, or null if it is not a heading
 */
export function headingIn({ row, cells, role }: SheetRow, columns: Columns): SheetRow | null {
  if (role === 'prose') return { row, cells, role }
  const address = cells[columns.at('address')]
  if (typeof address === 'string' && /^[\d.]+$/.test(address)) return null
  const tableCells = cells.filter((_, at) => columns.all[at]?.title !== '').map(textOf)
  const texts = tableCells.filter(text => text !== '')
  const [first = ''] = texts
  // A heading starts in the table's first column or in its address column.
  if (first !== tableCells[0] && first !== textOf(address)) return null
  // Several filled cells are a heading only if they start like one and the table has no network column.
  if (texts.length > 1 && (columns.has('network') || !HEADING_START.test(first))) return null
  const text = tidy(texts.join(' '))
  const networkAddress = NETWORK.exec(text)?.[1]
  // The text must name the network's own address, not a host in it.
  if (
    networkAddress === undefined ||
    !networkIn(text)?.startsWith(`${readAddress(networkAddress)}/`)
  )
    return null
  const isDataRow =
    (first === textOf(address) && isAddress(address)) || isShortAddress(textOf(address))
  return isDataRow ? null : { row, cells: texts }
}

/** A sheet's name cannot contain a slash, so people write `10.0.0.0_24` or `10.0.0.0-24`. */
export function networkInSheetName(name: string): string | null {
  return networkIn(name.replace(/(\.\d{1,3})[ _-](\d\d)\b(?!\.)/, '$1/$2'))
}

function tidy(title: string): string {
  return title
    .slice(0, TITLE_CHARACTERS_MAX)
    .replace(/\s+/g, ' ')
    .replace(WILDCARD, '$1.0/24')
    .trim()
}

/** The text before the network: "Servers" in `VLAN 10 - Servers (10.0.0.0/24)`. */
function nameBefore(text: string): string | null {
  const name = text
    .slice(0, NETWORK.exec(text)?.index)
    .replace(/^vlan[ -]?(?:id)?[: ]*\d+/i, '')
    .replace(/^[ :–—-]+|[ :(,`*–—-]{1,5}$/g, '')
  // A column header word, such as "Network", is a label and not a name.
  return name === '' || meaningOf(name) !== null ? null : name
}

/** The nearest title above the network that is not a remark. */
function nearestTitle(above: readonly Title[]): string | null {
  return (
    above.findLast(({ text }) => text !== '' && !REMARK.test(text) && !SENTENCE.test(text))?.text ??
    null
  )
}
