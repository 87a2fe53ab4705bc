// What a command does to networks, worked out before anything is written, so that a dry run can show it.

import { isFailure } from '../../../lib/index.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Decision, Refused } from '../../core/decision.js'
import type { Network } from '../../core/entities.js'
import { networkRange, rangeContains } from '../../space/address/range.js'
import { relatedNetworksOf } from '../../space/networks/tree-queries.js'
import type { Adoption } from './adoption.js'
import type { Impact } from './impact/impact.js'

export type NetworkEffects = {
  /** Their ids are 0. */
  readonly created: readonly Network[]
  /** As they would be afterwards. */
  readonly changed: readonly Network[]
  readonly deleted: readonly Network[]
  /** What belonged to none of the command's networks, and will lie directly in one. Holds count as allocations. */
  readonly adopted: {
    readonly allocations: number
    readonly reservations: number
    readonly ranges: number
    readonly networks: number
  }
  /** Absent unless networks are reshaped. */
  readonly impact?: Impact
}

/** A command that has passed all its checks. */
export type Prepared = {
  /** Without the impact, which may take much longer. */
  effects(): NetworkEffects
  impact?(): Impact
  write(): Decision
}

export function written(prepared: Pick<Prepared, 'write'> | Refused): Decision {
  return isFailure(prepared) ? prepared : prepared.write()
}

export function effectsOf(
  { space }: CommandContext,
  sources: readonly Network[],
  plans: readonly { readonly target: Network; readonly adoption: Adoption }[],
): NetworkEffects {
  const targets = plans.map(({ target }) => target)
  const keptIds = new Set(targets.map(({ id }) => id))
  const sum = (count: (adoption: Adoption) => number) =>
    plans.reduce((total, { adoption }) => total + count(adoption), 0)
  const inside = (network: Network) =>
    relatedNetworksOf(space, network.vrfId, network, Number.POSITIVE_INFINITY).inside
  const isNew = (inner: Network) =>
    !sources.some(source => rangeContains(networkRange(source), networkRange(inner)))
  return {
    created: targets.filter(({ id }) => id === 0),
    changed: targets.filter(({ id }) => id !== 0),
    deleted: sources.filter(({ id }) => !keptIds.has(id)),
    adopted: {
      allocations: sum(({ moved }) => moved.length),
      reservations: sum(({ reservations }) => reservations.length),
      ranges: sum(({ ranges }) => ranges.length),
      networks: targets.flatMap(inside).filter(isNew).length,
    },
  }
}
