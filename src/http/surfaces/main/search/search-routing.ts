// The VRFs, VNIs, AS numbers, route targets and route distinguishers that /api/v1/search finds.
import { formatNumber, type NumberKind, parseNumber, type Vrf } from '../../../../ledger/index.js'
import { canonicalRouteValue, foldCase, parseAsdot, routeValuesIn } from '../../../../lib/index.js'
import { allPages, visitInSlices } from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import { formatNumberId } from '../../../request/ids.js'
import { Vrf as VrfView } from '../networks/vrf-schemas.js'
import { networkFields, type Result, writeResult } from './search-results.js'

/** `65001`, `AS65001`, `asn 65001` or `AS1.10`. */
const AS_NUMBER = /^(?:asn?\s*)?(\d{1,10}|\d{1,5}\.\d{1,5})$/
/** `10100`, `VNI 10100` or `vxlan10100`. */
const VNI = /^(?:(?:vni|vxlan)\s*)?(\d{1,8})$/

/**
 * The query is not read as search terms, which would take `192.0.2.1:100` for an address with a port. A VRF whose whole
 * name is a word of the query comes first, and then the shortest name.
 */
export async function findVrfs(call: Call, q: string): Promise<Result[]> {
  const { reads } = call.view
  const words: string[] = foldCase(q).match(/\S+/g) ?? []
  if (words.length === 0) return []
  const found: Vrf[] = []
  await visitInSlices(call.access, reads.vrfs(), vrf => {
    const text = foldCase(`vrf\n${vrf.name}\n${vrf.description ?? ''}`)
    if (words.every(word => text.includes(word) || hasRouteValue(vrf, word))) found.push(vrf)
  })
  const isNamed = ({ name }: Vrf): number => Number(words.includes(foldCase(name)))
  return found
    .sort((a, b) => isNamed(b) - isNamed(a) || a.name.length - b.name.length || a.id - b.id)
    .map(
      vrf => () =>
        writeResult({
          kind: 'vrf',
          ...networkFields(null, vrf),
          description: vrf.description,
          vrf_details: VrfView.toObject(vrf, reads),
        }),
    )
}

/** The word is a whole RD or route target, or the AS number or address before its colon. */
function hasRouteValue({ details }: Vrf, word: string): boolean {
  if (!/^\d/.test(word)) return false
  const wanted = canonicalRouteValue(word)
  const administrator = `${word.replace(/:$/, '')}:`
  return (['rd', 'rt'] as const)
    .flatMap(kind => routeValuesIn(details?.customFields, kind))
    .map(canonicalRouteValue)
    .some(value => value === wanted || value.startsWith(administrator))
}

type AskedNumber = { readonly value: string; readonly kinds: readonly NumberKind[] }

/** A number without a word before it can be an AS number or a VNI. */
function numberAskedFor(text: string): AskedNumber | null {
  if (/^[\d.]+:\d+$/.test(text)) return { value: canonicalRouteValue(text), kinds: ['rt', 'rd'] }
  const asn = AS_NUMBER.exec(text)?.[1]
  const vni = VNI.exec(text)?.[1]
  if (vni !== undefined) return { value: vni, kinds: asn === undefined ? ['vni'] : ['asn', 'vni'] }
  return asn === undefined ? null : { value: String(parseAsdot(asn) ?? asn), kinds: ['asn'] }
}

/** The allocated number that the whole query is, from each pool that has it. */
export async function findNumbers(call: Call, q: string): Promise<Result[]> {
  const asked = numberAskedFor(foldCase(q).trim())
  if (asked === null) return []
  const { value, kinds } = asked
  const { reads } = call.view
  const found: Result[] = []
  const pools = allPages(page => reads.numberPoolPage(kinds, page))
  await visitInSlices(call.access, pools, pool => {
    const wanted = parseNumber(pool, value)
    const claim = wanted === null ? null : reads.numberAt(pool.id, wanted)
    if (wanted === null || claim === null) return
    const { id, name, description } = claim
    const number = {
      id: formatNumberId(id),
      pool: pool.name,
      kind: pool.kind,
      value: formatNumber(pool, wanted),
      name,
    }
    found.push(() =>
      writeResult({ kind: 'number', ...networkFields(null, null), description, number }),
    )
  })
  return found
}
