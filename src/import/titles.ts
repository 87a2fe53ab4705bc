// Extracts the network, gateway and VLAN from the title rows above a table.
import { readAddress } from './address-cell.js'
import { cidrOf } from './other-lines.js'
import type { Rows } from './rows.js'
import { type SheetRow, textOf } from './sheet.js'
import { readVlan } from './vlan-cell.js'

const OCTETS = '\\d{1,3}(?:\\.\\d{1,3}){3}'
/** `10.0.0.0/24`, `10.0.0.0 255.255.255.0`, `10.0.0.0, Maske 255.255.255.0` */
const NETWORK = new RegExp(
  `(${OCTETS}|[0-9a-f:]*:[0-9a-f:]*)\\s*(?:/\\s*|[,;(]?\\s*(?:\\p{L}+:?\\s+)?(?=255\\.))(${OCTETS}|\\d{1,3})`,
  'iu',
)
const VLAN = /\bvlan(?:[\s-]?id)?[:\s]*(\d+[^);,]*)/i
const GATEWAY = new RegExp(`\\b(?:gateway|gw|router|passerelle)\\b\\D{0,20}(${OCTETS})`, 'i')
/** `Stand: 12.03.2026`, `# Exported` */
const REMARK = /^#|^[\p{L}\d ]{1,30}:/u
const DESCRIPTION_MAX = 200

type Title = { readonly row: number; readonly text: string }

/** Adds the network named in the titles, if any. @returns its prefix length */
export function readTitles(titles: readonly SheetRow[], rows: Rows): number | null {
  const texts = titles.map(({ row, cells }) => ({ row, text: cells.map(textOf).join(' ').trim() }))
  const at = texts.findIndex(({ text }) => networkIn(text) !== null)
  const named = texts[at]
  const cidr = named && networkIn(named.text)
  if (named === undefined || !cidr) return null
  const find = (pattern: RegExp) =>
    texts.map(({ text }) => pattern.exec(text)?.[1]).find(text => text !== undefined) ?? ''
  const beside = named.text
    .slice((NETWORK.exec(named.text)?.index ?? 0) + (NETWORK.exec(named.text)?.[0].length ?? 0))
    .replace(/[(,;\s]*\b(?:vlan|gateway|gw|router)\b.*$/i, '')
    .replace(/^[\s:)–-]+/, '')
    .trim()
  const description = beside || titleOf(texts.slice(0, at))
  rows.network(named.row, {
    cidr,
    description: description?.slice(0, DESCRIPTION_MAX) ?? null,
    gateway: readAddress(find(GATEWAY)),
    vlanId: readVlan(find(VLAN).trim()).id,
  })
  return Number(cidr.split('/')[1])
}

function networkIn(text: string): string | null {
  const [, address, mask] = NETWORK.exec(text) ?? []
  return address === undefined ? null : cidrOf(`${address}/${mask}`)
}

/** The nearest title above the network that is not a remark. */
function titleOf(above: readonly Title[]): string | null {
  return above.findLast(({ text }) => text !== '' && !REMARK.test(text))?.text ?? null
}
