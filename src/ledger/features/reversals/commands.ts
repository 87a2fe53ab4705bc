// Steps with which an undo takes back a creation or a merge. Each reads the history of the log entry `revision`.
import { command } from '../../declarations/command.js'
import { REVERSAL_VERSION } from '../../declarations/command-versions.js'
import { count, maybe, oneOf } from '../../declarations/field.js'
import { NameCodes, type NameOf } from '../../declarations/name-codes.js'

/** `pool` is an address pool that was added to an existing network, which stays. */
const createdKinds = new NameCodes('kind of created object', [
  'network',
  'pool',
  'number-pool',
  'vrf',
])
export type CreatedKind = NameOf<typeof createdKinds>

const target = { id: count, ifRevision: maybe(count), revision: count }

export const reversalCommands = {
  /** Deletes the object, unless something has been put into it since. What a network adopted goes back. */
  'creation.undo': command(370, REVERSAL_VERSION, 'update', {
    kind: oneOf(createdKinds),
    ...target,
  }).asStep(REVERSAL_VERSION),
  /** Replaces the network `id` with those that were merged into it, or that gave it their contents when they were deleted. */
  'merge.undo': command(371, REVERSAL_VERSION, 'update', target).asStep(REVERSAL_VERSION),
}

/** `container` is a CIDR, or the name of a pool, VRF or team. `what` is an address, range, CIDR or number. */
export type ReversalRefusal =
  | { readonly code: 'filled-since'; readonly container: string; readonly what: string }
  | { readonly code: 'granted-since'; readonly container: string }
  | { readonly code: 'no-way-back'; readonly what: string }
