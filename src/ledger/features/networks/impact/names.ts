// The DNS records that allocations begin or cease to publish, when their network moves or its zones follow it.

import { sees } from '../../../core/access/touch.js'
import { placeOf } from '../../../core/access/touch-targets.js'
import type { CommandContext } from '../../../core/command-context.js'
import { type Refused, refuse } from '../../../core/decision.js'
import { clientsDisplacedBy } from '../../../core/dns/lease-names.js'
import { missingFrom, type PublishedRecord, recordsOf } from '../../../core/dns/published.js'
import type { Allocation } from '../../../core/entities.js'
import { READS_MAX } from '../../../core/read-budget.js'
import type { ZoneView } from '../../dns/zone-table.js'
import { zonesAfter } from '../carry/carry.js'
import { claimsWithin } from '../claims-within.js'
import { areaOf, leavesVrf, movedClaims, type Reshaping } from '../reshape-contents.js'
import { type Some, someOf } from './counted-sample.js'

export type NameRecord = Omit<PublishedRecord, 'zone'>

type NameChanges = Readonly<Record<'appear' | 'vanish', Some<NameRecord>>>
/** An allocation before and after; null if it then publishes nothing. */
type Pair = readonly [before: Allocation, after: Allocation | null]

export function nameChanges(
  context: CommandContext,
  reshaping: Reshaping,
): NameChanges & { readonly isComplete: boolean } {
  const zones = zonesAfter(context, reshaping.carry)
  const pairs = pairsOf(context, reshaping, zones)
  const [appear, vanish]: [NameRecord[], NameRecord[]] = [[], []]
  let hiddenCount = 0
  // Only a record that differs is worth a look for a CNAME.
  const onlyIn = (records: PublishedRecord[], others: PublishedRecord[]) =>
    missingFrom(others, records)
      .filter(({ type, name }) => type === 'PTR' || !context.rows.names.hasCname(name))
      .map(({ name, type, data }) => ({ name, type, data }))
  for (const [before, after] of pairs) {
    const old = recordsOf(before, context.state.zones, () => false)
    const now = after === null ? [] : recordsOf(after, zones, () => false)
    appear.push(...onlyIn(now, old))
    if (after !== null || sees(context, placeOf(context, before))) vanish.push(...onlyIn(old, now))
    else hiddenCount += onlyIn(old, now).length
  }
  return {
    appear: someOf(appear),
    vanish: someOf(vanish, vanish.length + hiddenCount),
    isComplete: pairs.length < READS_MAX,
  }
}

export function checkNoNameVanishes(context: CommandContext, reshaping: Reshaping): Refused | null {
  const { count, first } = nameChanges(context, reshaping).vanish
  if (count === 0) return null
  const { obstacle } = reshaping.carry.zones
  return refuse({ code: 'names-would-vanish', count, name: first[0]?.name ?? null, obstacle })
}

function pairsOf(context: CommandContext, reshaping: Reshaping, zones: ZoneView): Pair[] {
  if (zones.isEmpty) return []
  if (!leavesVrf(reshaping)) {
    if (zones === context.state.zones) return []
    const claims = claimsWithin(context, areaOf(reshaping), READS_MAX, node => node.liveClaims > 0)
    return claims.map(claim => [claim, reshaping.withheldIds.has(claim.id) ? null : claim])
  }
  const moved = movedClaims(reshaping)
  const byId = new Map(moved.map(claim => [claim.id, claim]))
  const claims = reshaping.plans.flatMap(plan => plan.claims)
  const displaced = clientsDisplacedBy(context, moved, zones)
  return [...claims, ...displaced].map(claim => [claim, byId.get(claim.id) ?? null])
}
