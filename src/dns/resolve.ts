// Answers a question about a name in one of our zones (RFC 1034, section 4.3.2).
import type { Zone } from '../ledger/index.js'
import type { Reads } from '../service/index.js'
import type { Query, Reply, ResourceRecord } from './wire.js'
import { ZoneNames } from './zone-names.js'

const CNAMES_MAX = 8

export function resolve(
  { name: asked, type }: Pick<Query, 'name' | 'type'>,
  {
    reads,
    zone,
    isStale,
  }: { readonly reads: Reads; readonly zone: Zone; readonly isStale: boolean },
): Reply {
  const upper = type === 'DS' && asked === zone.name ? reads.zones().above(zone) : null
  if (upper !== null) return { ...dsFromAbove(asked, reads, upper), isStale }
  const names = new ZoneNames(reads, zone)
  const answers: ResourceRecord[] = []
  const reply = (rcode: 'NOERROR' | 'NXDOMAIN', isNegative: boolean): Reply => {
    if (names.isComplete)
      return { rcode, zone, answers, isNegative, isStale, lookedAt: names.lookedAt }
    return isNegative ? { rcode: 'SERVFAIL' } : { rcode, zone, answers, isStale }
  }
  for (let name = asked; ;) {
    const above = names.delegationAbove(name)
    let records = above.length > 0 ? above : names.recordsAt(name)
    const ns = name === zone.name ? [] : records.filter(record => record.type === 'NS')
    // The DS of a delegation belongs to the upper side. A referral has no `lookedAt`, and so is never cached.
    if (ns.length > 0 && (type !== 'DS' || above.length > 0))
      return { rcode: 'NOERROR', zone, answers, isStale, referral: { ns, glue: names.glueOf(ns) } }
    if (records.length === 0 && !names.hasBelow(name)) {
      // The name may be new. Then neither a denial nor a wildcard would be right.
      if (isStale || !names.isComplete) return { rcode: 'SERVFAIL' }
      const wildcard = names.wildcardFor(name)
      records = names.recordsAt(wildcard).map(record => ({ ...record, name }))
      if (records.length === 0 && !names.hasBelow(wildcard)) return reply('NXDOMAIN', true)
    }
    const [first] = records
    // ANY gets one type (RFC 8482).
    const wanted = type === 'ANY' ? first?.type : type
    if (first?.type !== 'CNAME' || wanted === 'CNAME') {
      const matching = records.filter(record => record.type === wanted)
      answers.push(...matching)
      return reply('NOERROR', matching.length === 0)
    }
    answers.push(first)
    name = first.data
    const isLoop = answers.some(record => record.name === name)
    if (isLoop || answers.length === CNAMES_MAX || reads.zones().longestFor(name)?.id !== zone.id)
      return reply('NOERROR', false)
  }
}

/** A zone's DS belongs to the zone above it (RFC 4035, section 3.1.4.1), and ours have none for each other. */
function dsFromAbove(name: string, reads: Reads, upper: Zone): Reply {
  const names = new ZoneNames(reads, upper)
  const ns = names.delegationAbove(name)
  return ns.length > 0
    ? { rcode: 'NOERROR', zone: upper, referral: { ns, glue: names.glueOf(ns) } }
    : { rcode: 'NOERROR', zone: upper, isNegative: true }
}
