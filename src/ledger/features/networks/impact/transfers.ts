// Where a split or merge puts the contents of each network, and which settings apply to them before and afterwards.
import type { CommandContext } from '../../../core/command-context.js'
import type { Network } from '../../../core/entities.js'
import { labelValueOf } from '../../../space/networks/labels.js'
import type { LabelKey } from '../../../space/networks/tag-forms.js'
import { labelsAfterReshaping } from '../kept-labels.js'
import type { Reshaping, TargetPlan } from '../reshape-contents.js'
import { claimCountOf } from '../stretches.js'

/** Holds count as allocations. */
export type ContentCounts = Readonly<Record<'allocations' | 'reservations' | 'ranges', number>>

/** A network with the tenant, site and role that it has or inherits. */
export type LabelledNetwork = {
  readonly network: Network
  readonly labels: Readonly<Record<LabelKey, string | null>>
}

export type Transfer = ContentCounts & {
  readonly from: LabelledNetwork
  readonly to: LabelledNetwork
}

/** One for each part of a split, or for each network of a merge. Other commands have none. */
export function transfersOf(context: CommandContext, reshaping: Reshaping): Transfer[] {
  const { sources, plans, deleted } = reshaping
  if (deleted !== null || sources.length === plans.length) return []
  return sources.flatMap(source =>
    plans.map(plan => ({
      from: labelled(source.network, key => labelValueOf(source, key)),
      to: labelled(plan.target, labelsAfterReshaping(context, sources, plan.target)),
      ...countsOf([plan], networkId => networkId === source.network.id),
    })),
  )
}

/** What passes from one of the command's networks to another. */
export function handedOverIn({ sources, plans }: Reshaping): ContentCounts {
  const sourceIds = new Set<number | null>(sources.map(({ network }) => network.id))
  return countsOf(plans, (networkId, target) => sourceIds.has(networkId) && networkId !== target.id)
}

function countsOf(
  plans: readonly TargetPlan[],
  isCounted: (networkId: number | null, target: Network) => boolean,
): ContentCounts {
  const counted = <Kind extends 'stretches' | 'reservations' | 'ranges'>(kind: Kind) =>
    plans.flatMap((plan): TargetPlan[Kind][number][] =>
      plan[kind].filter(({ networkId }) => isCounted(networkId, plan.target)),
    )
  return {
    allocations: claimCountOf(counted('stretches')),
    reservations: counted('reservations').length,
    ranges: counted('ranges').length,
  }
}

function labelled(network: Network, labelOf: (key: LabelKey) => string | null): LabelledNetwork {
  return {
    network,
    labels: { tenant: labelOf('tenant'), site: labelOf('site'), role: labelOf('role') },
  }
}
