// Creates the rule on host names for a request.
import type { HostNameRule } from '../../ledger/index.js'
import { hostNameRuleFor } from '../../service/index.js'
import type { Call } from '../call.js'

/** A node that is open only to its own machine still limits the members who reach it through a proxy. */
export function hostNameRuleOf({ access, app: { options } }: Call): HostNameRule {
  return hostNameRuleFor(access, options.auth === 'open' && !options.isOpenOnlyLocally)
}
