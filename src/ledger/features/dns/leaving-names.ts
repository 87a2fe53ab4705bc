// A zone that loses a network no longer publishes the hosts in it. The caller is told how many names that affects.
import type { CommandContext } from '../../core/command-context.js'
import { noteLostRecord } from '../../core/dns/lost-names.js'
import { fqdnOf } from '../../core/dns/published.js'
import type { Allocation } from '../../core/entities.js'
import { readsSpent, spendReads } from '../../core/read-budget.js'
import { LEAVING_NAMES_VERSION } from '../../declarations/command-versions.js'
import { lastAddress } from '../../space/address/range.js'
import { networksOnlyIn, networksOverlapping, zonesAfter } from './arriving-names.js'
import type { Zone } from './entities.js'

/** A warning is not worth stalling the log for, so the count stops here. All steps of a command share this limit. */
const HOSTS_READ_MAX = 4096
const NAMES_SHOWN_MAX = 5

/** Call this before the zone is written. */
export function warnOfLeavingNames(context: CommandContext, before: Zone, after: Zone): void {
  if (context.version < LEAVING_NAMES_VERSION || networksOnlyIn(before, after).length === 0) return
  // The undo of a move edits the zone while its hosts are still at their new place, although they return with it.
  if (context.isUndo) return
  const zones = zonesAfter(context.state.zones, [{ before, after }])
  const { hosts, isComplete } = hostsLeaving(context, before, after)
  const names = new Set<string>()
  for (const host of hosts) {
    const name = fqdnOf(host, context.state.zones)
    if (name === null || name === fqdnOf(host, zones)) continue
    names.add(name)
    noteLostRecord(context, { name, type: host.family === 4 ? 'A' : 'AAAA' })
  }
  const shown = [...names].slice(0, NAMES_SHOWN_MAX)
  const list = [...shown, ...(names.size > shown.length ? ['…'] : [])].join(', ')
  if (!isComplete) context.warn({ code: 'many-names-unpublished', zone: before.name })
  else if (names.size > 0)
    context.warn({ code: 'names-unpublished', zone: before.name, count: names.size, names: list })
}

function hostsLeaving(
  context: CommandContext,
  before: Zone,
  after: Zone,
): { readonly hosts: readonly Allocation[]; readonly isComplete: boolean } {
  const hosts: Allocation[] = []
  const addedAreas = networksOnlyIn(after, before)
  for (const { vrfId, cidr } of networksOnlyIn(before, after)) {
    // A network that only grows keeps all its hosts.
    const isKept = addedAreas.some(
      added =>
        added.vrfId === vrfId &&
        added.cidr.family === cidr.family &&
        added.cidr.first <= cidr.first &&
        lastAddress(cidr) <= lastAddress(added.cidr),
    )
    if (isKept) continue
    for (const { network } of networksOverlapping(context, vrfId, cidr)) {
      const room = HOSTS_READ_MAX - readsSpent(context, 'leaving')
      if (room <= 0) return { hosts, isComplete: false }
      const found = context.rows.claimsIn(network.id, cidr.first, lastAddress(cidr), room)
      spendReads(context, 'leaving', Math.max(found.length, 1))
      hosts.push(...found)
      if (found.length === room) return { hosts, isComplete: false }
    }
  }
  return { hosts, isComplete: true }
}
