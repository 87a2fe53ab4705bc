// Builders of the commands for ranges and for addresses outside networks.
import type { Command, CreateAllocationCommand } from '../../src/ledger/index.js'
import { allocate } from './world.js'

/** @param networkId null for the default VRF, in a network or outside */
export function range(
  networkId: number | null,
  first: string,
  last: string,
): Command<'range.create'> {
  return {
    type: 'range.create',
    networkId,
    vrf: 'default',
    outside: true,
    first,
    last,
    details: {},
  }
}

export function openRun(id: number): Command<'range.open'> {
  return { type: 'range.open', id, ifRevision: null }
}

export function inRange(rangeId: number): CreateAllocationCommand {
  return allocate(0, { rangeId })
}

/** In whichever network has the address, or outside. */
export function anywhere(address: string, vrf = 'default'): CreateAllocationCommand {
  return allocate(0, { vrf, address, outside: true })
}
