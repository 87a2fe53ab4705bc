// Recognises the two steps that allocate a dual-stack host by filter, and keeps its addresses on one link.
import { decideStep } from '../../core/atomic-steps.js'
import { type Candidates, pairCandidatesOf } from '../../core/choice/first-with-room.js'
import { warnOfChosenParent } from '../../core/choice/parent-warning.js'
import { ANY_NETWORK, type NetworkChoice, type NetworkFilter } from '../../core/choice/terms.js'
import { allocationWish } from '../../core/claims/allocation-creation.js'
import { warnOnce } from '../../core/claims/allocation-warnings.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Decision, type Refused, refuse } from '../../core/decision.js'
import type { Result } from '../../core/outcomes.js'
import { DUAL_STACK_VERSION, UNUSED_CHOICE_VERSION } from '../../declarations/command-versions.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { shareSite, shareVlan } from '../networks/shared-link.js'
import type { TransactionStep } from '../transactions/commands.js'
import type { CreateAllocationCommand } from './commands.js'
import { choosePair, linkReadsOf } from './network-pairs.js'

type DecideOne<Step> = (step: Step, results: readonly Result[]) => Decision

type FamilyStep = CreateAllocationCommand & {
  readonly place: { readonly count: number }
  readonly among: NetworkChoice & { readonly filter: NetworkFilter }
}

const FILTER_FIELDS = Object.keys(ANY_NETWORK) as readonly (keyof NetworkFilter)[]

/** Wraps `decideOne` for a single pass over the steps. A host's networks are both chosen at its first step. */
export function withDualStackPairs<Step extends TransactionStep>(
  context: CommandContext,
  steps: readonly Step[],
  decideOne: DecideOne<Step>,
): DecideOne<Step> {
  if (context.version < DUAL_STACK_VERSION) return decideOne
  let secondIndex: number | null = null
  let secondNode: NetworkNode | undefined
  return (step, results) => {
    if (!isFamilyStep(step)) return decideOne(step, results)
    if (results.length === secondIndex) {
      const decision = allocateIn(context, step, secondNode)
      if (!decision.ok) return decision
      return checkOneLink(context, [...results.slice(-1), decision.result]) ?? decision
    }
    const next = steps[results.length + 1]
    const startsPair = next !== undefined && isFamilyStep(next) && areOneHost(step, next)
    if (!startsPair) return decideOne(step, results)
    const pair = choosePair(context, candidatesOf(context, step), candidatesOf(context, next))
    secondIndex = results.length + 1
    secondNode = pair?.[1]
    return allocateIn(context, step, pair?.[0])
  }
}

function isFamilyStep(step: TransactionStep): step is FamilyStep {
  if (step.type !== 'allocation.create' || !step.among?.filter?.family) return false
  return 'count' in step.place && typeof step.networkId === 'number'
}

function areOneHost(one: FamilyStep, other: FamilyStep): boolean {
  if (one.hostname !== other.hostname || one.holder !== other.holder) return false
  const differing = FILTER_FIELDS.filter(
    name => JSON.stringify(one.among.filter[name]) !== JSON.stringify(other.among.filter[name]),
  )
  return differing.length === 1 && differing[0] === 'family'
}

function candidatesOf(context: CommandContext, step: FamilyStep): Candidates {
  return pairCandidatesOf(context, step.among, allocationWish(context, step, step.place))
}

/** Without a network, the step chooses its own, or reports why it cannot. */
function allocateIn(context: CommandContext, step: FamilyStep, node?: NetworkNode): Decision {
  if (node === undefined) return decideStep(context, step)
  const decision = decideStep(context, allocationWish(context, step, step.place).naming(node))
  warnOfChosenParent(context, step, decision)
  return decision
}

/** The refusal rolls the transaction back. Before command version 21, a split host was only warned of. */
function checkOneLink(context: CommandContext, results: readonly Result[]): Refused | null {
  const answers = results.filter(result => result.type === 'allocation')
  if (answers.every(({ repeated }) => repeated)) return null
  const [one, other] = answers.map(
    ({ allocation }) => context.space.node(allocation.networkId)?.network,
  )
  if (one === undefined || other === undefined) return null
  // In a plan that records no VLANs, only different sites show that the links differ.
  const share = one.subnet?.vlanId || other.subnet?.vlanId ? shareVlan : shareSite
  if (share(one, other, linkReadsOf(context))) return null
  const split = {
    code: 'dual-stack-split',
    cidr: formatCidr(one),
    other: formatCidr(other),
  } as const
  if (context.version >= UNUSED_CHOICE_VERSION) return refuse(split)
  warnOnce(context, split)
  return null
}
