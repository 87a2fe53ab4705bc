// Until an upgrade is final, an edit's tags replace all others, and the ledger would store `tenant=` as a plain tag.
import { type Command, KEPT_LABELS_VERSION } from '../../ledger/index.js'
import { isLabelRemoval } from '../../lib/index.js'
import type { Call } from '../call.js'

type Edit = { readonly set?: { readonly tags?: readonly string[] } }

/** Leaves the removals out for such a cluster, where a label is removed by omitting it. */
export function withKnownRemovals(call: Call, command: Command): Command {
  const version = call.app.commandVersion()
  if (version >= KEPT_LABELS_VERSION) return command
  if (command.type !== 'transaction') return withoutRemovals(command)
  return { ...command, steps: command.steps.map(withoutRemovals) }
}

function withoutRemovals<Step extends object>(step: Step): Step {
  const { set } = step as Edit
  const tags = set?.tags?.filter(tag => !isLabelRemoval(tag))
  return tags === undefined ? step : { ...step, set: { ...set, tags } }
}
