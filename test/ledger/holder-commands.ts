// Builders of the commands for holders.
import type { Command, CreateAllocationCommand } from '../../src/ledger/index.js'
import { allocate } from './world.js'

export function take(
  holder: string,
  networkId: number,
  place: CreateAllocationCommand['place'] = { count: 1 },
  more: Partial<CreateAllocationCommand> = {},
): CreateAllocationCommand {
  return { ...allocate(networkId, place), holder, ...more }
}

export function takeNetwork(holder: string, parentId: number, prefixLength: number) {
  const facts = { vrf: 'default', description: null, tags: [], holdHours: 0 }
  return { type: 'network.create', place: { parentId, prefixLength }, ...facts, holder } as const
}

export function letGo(name: string, where: Partial<Command<'holder.release'>> = {}) {
  return { type: 'holder.release', name, networkId: null, pool: null, ip: null, ...where } as const
}

export function keep(
  prefix: string,
  untilRevision: number,
  more: Partial<Command<'holder.keep'>> = {},
) {
  const defaults = { keep: [], networkIds: null, after: null }
  return { type: 'holder.keep', prefix, untilRevision, ...defaults, ...more } as const
}
