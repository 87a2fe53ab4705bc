// Warns of an allocation that is allowed, but probably not what the plan intends.

import { fieldRoleOf, statusOf } from '../../../lib/index.js'
import { CHOICE_VERSION } from '../../declarations/command-versions.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { missingRequiredFields } from '../catalogue/custom-values.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation, Network } from '../entities.js'
import { oncePerCommand } from '../read-budget.js'
import type { ReferencedAddressWarning } from '../references/chosen-warning.js'
import type { ExpiryWarning } from './expiry-warnings.js'
import { sourceMissing } from './source-marks.js'

export type AllocationWarning =
  | ReferencedAddressWarning
  | ExpiryWarning
  | { readonly code: 'network-is-container'; readonly cidr: string }
  | { readonly code: 'network-is-deprecated'; readonly cidr: string }
  | { readonly code: 'network-is-missing'; readonly cidr: string; readonly source: string }
  | { readonly code: 'network-is-reserved'; readonly cidr: string }
  | { readonly code: 'network-has-subnets'; readonly cidr: string }
  | { readonly code: 'dual-stack-split'; readonly cidr: string; readonly other: string }
  /** `names` are separated by commas. */
  | { readonly code: 'required-fields-missing'; readonly names: string }

export function warnOfAllocation(
  context: CommandContext,
  network: Network,
  { details }: Allocation,
): void {
  if (context.version < CHOICE_VERSION) return
  const status = statusOf(network.tags)
  if (status === 'container' || status === 'deprecated' || status === 'reserved')
    warnOnce(context, { code: `network-is-${status}`, cidr: formatCidr(network) })
  if (context.catalogue.customFieldCount === 0) return
  const values = details?.customFields ?? {}
  const missing = missingRequiredFields(
    context.catalogue.customFields(),
    fieldRoleOf('ip', values),
    values,
  )
  if (missing.length > 0)
    warnOnce(context, { code: 'required-fields-missing', names: missing.join(', ') })
}

/** Call it when something new is put into the network. The source itself knows what its listing lacks. */
export function warnIfMissing(context: CommandContext, network: Network): void {
  const source = sourceMissing(context, network)
  if (source === null || source.id === context.sourceId) return
  const code = 'network-is-missing'
  const cidr = formatCidr(network)
  const isWarned = context.warnings?.some(one => one.code === code && one.cidr === cidr)
  if (!isWarned) context.warn({ code, cidr, source: source.name })
}

/** Adds a warning at most once per command, so that repeats from a transaction's steps do not crowd out others. */
export function warnOnce(context: CommandContext, warning: AllocationWarning): void {
  oncePerCommand(context, JSON.stringify(warning), () => context.warn(warning))
}
