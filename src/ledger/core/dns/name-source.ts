// A zone or a hosts file says that an address has a name, and not that a device has the address. So a host that only
// such a file has made gives way to a DHCP server's range or lease, whichever of the files is imported first.

import type { AllocationFacts } from '../allocation-facts.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation } from '../entities.js'
import { changesNothing } from '../no-change.js'

export function isOnlyName({ details, holders, expiresMs, status }: Allocation): boolean {
  const isFromNames = details?.nameFrom === 'zone' || details?.nameFrom === 'hosts'
  const isUsed = Boolean(details?.mac) || holders !== undefined || expiresMs !== null
  return isFromNames && !isUsed && status === 'allocated'
}

/** Takes the mark away from a host that anything but a site's file has changed. */
export function withNameSource(
  context: CommandContext,
  old: Allocation,
  edited: Allocation,
  set: Pick<AllocationFacts, 'nameFrom'>,
): Allocation {
  if (edited.details?.nameFrom === undefined || set.nameFrom !== undefined) return edited
  if (changesNothing(context, old, edited)) return edited
  const { nameFrom: _, ...details } = edited.details
  return { ...edited, details }
}
