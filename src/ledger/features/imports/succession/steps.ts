// The steps with which an entry of a source succeeds another, or its own earlier form. Each is atomic, so that an
// address which every version of the listing has is never free, not even if the step is refused.

import type { Command } from '../../../core/commands.js'
import type { ClaimEditStep, ClaimStep, ReserveStep, VlanLink } from '../steps.js'

/**
 * What a step ends at its place. The source's own addresses and ranges there always end. Reservations are named,
 * because a listed reserved CIDR may lie around the place.
 */
export type Clearing = {
  readonly reservationIds?: readonly number[]
  /** The holds that the source has caused there end too. */
  readonly endsHolds?: true
}
/** Creates an entry where the source had others. */
export type ReplaceStep = Clearing & {
  readonly type: 'source.replace'
  readonly step: ClaimStep | ReserveStep
}
/**
 * Gives a host the address `ip`. The allocation `id` may have ended, because an earlier step has given its address to
 * another row, as in a swap. If it has ended at `ip` itself, it is restored.
 */
export type MoveStep = Clearing & {
  readonly type: 'source.move'
  readonly id: number
  readonly vrf: string
  readonly ip: string
  /** The old address stays allocated, and is marked as missing. */
  readonly keepsPlace?: true
  readonly edit?: Omit<ClaimEditStep, 'type' | 'id' | 'ifRevision'>
}
export type ResizeStep = {
  readonly type: 'source.resize'
  readonly id: number
  readonly cidr: string
  readonly edit: Pick<Command<'subnet.update'>, 'set'> & VlanLink
}
/** Releases what earlier steps have left of a range, if that has exactly these ends. */
export type RemoveRestStep = {
  readonly type: 'source.remove-rest'
  readonly vrf: string
  readonly first: string
  readonly last: string
}
/** Takes an address out of whatever the source has there, because a network needs it as its edge or its gateway. */
export type ClearStep = Pick<Clearing, 'reservationIds'> & {
  readonly type: 'source.clear'
  readonly vrf: string
  readonly ip: string
  /** A placeholder keeps the address until it has become the gateway. */
  readonly keepsPlace?: true
}
export type SuccessionStep = ReplaceStep | MoveStep | ResizeStep | RemoveRestStep | ClearStep

const successionTypes: ReadonlySet<string> = new Set<SuccessionStep['type']>([
  'source.replace',
  'source.move',
  'source.resize',
  'source.remove-rest',
  'source.clear',
])

export function isSuccessionStep(step: { readonly type: string }): step is SuccessionStep {
  return successionTypes.has(step.type)
}

export type ResizeUndo = {
  readonly resized: ResizeStep
  /** Set if zones followed the network, so that they return with it. */
  readonly hasCarriedZones?: true
}
/** The undo only brings back what the step took. */
export type ClearUndo = { readonly cleared: true }
