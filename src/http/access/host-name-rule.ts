// Creates the rule on host names for a request.
import { HostNameRule } from '../../service/index.js'
import type { Call } from '../call.js'

/** A node that is open only to its own machine still limits the members who reach it through a proxy. */
export function hostNameRuleOf({ access, app: { options } }: Call): HostNameRule {
  return new HostNameRule(access, options.auth === 'open' && !options.isOpenOnlyLocally)
}
