// Plans the `create_network` and `update_network` steps of one transaction with the code of the single requests.

import type { Network, StepReference, TransactionStep } from '../../../../ledger/index.js'
import { isLabelRemoval } from '../../../../lib/index.js'
import { gatewayHostOf, type Reads, ServiceRefused } from '../../../../service/index.js'
import { ApiError, invalidValueError } from '../../../answer/api-error.js'
import { serviceError } from '../../../refusals/service-refusals.js'
import { parseId, requireId } from '../../../request/ids.js'
import { networkCommand, networkUpdateCommand } from '../networks/network-command.js'
import { tagsWithLabels } from '../networks/network-labels.js'
import { needsNetwork, newNetworkSteps, patchSteps } from '../networks/network-writes.js'
import type { Step, StepBody } from './transaction-schemas.js'

/** No network has this revision. */
const NO_REVISION = 0

export class NetworkSteps {
  readonly #reads: Reads
  /** The networks whose current state some step depends on. */
  readonly #readIds: ReadonlySet<number | null>
  /** The tags of the networks that earlier steps have edited. */
  readonly #editedTags = new Map<number, readonly string[]>()
  readonly #editedGatewayIds = new Set<number>()

  constructor(steps: readonly Step[], reads: Reads) {
    const patches = steps.flatMap(step => step.update_network ?? []).filter(needsNetwork)
    this.#readIds = new Set(patches.map(({ id }) => parseId('Network', id)))
    this.#reads = reads
  }

  /** @throws ApiError 400, 404; GatewayError */
  create(body: StepBody<'create_network'>, prefix: string): TransactionStep[] {
    return withFieldPrefix(prefix, () => {
      const tags = tagsWithLabels([], body, this.#reads) ?? []
      const command = networkCommand<StepReference>({ ...body, tags }, prefix)
      return newNetworkSteps(this.#reads, command, body)
    })
  }

  /** @param earlier the commands of the earlier steps @throws ApiError 400, 404; GatewayError */
  update(
    { id: idText, revision, ...body }: StepBody<'update_network'>,
    prefix: string,
    earlier: readonly (readonly TransactionStep[])[],
  ): TransactionStep[] {
    const id = requireId('Network', idText)
    if (!this.#readIds.has(id)) return [networkUpdateCommand(id, revision ?? null, body)]
    const network = this.#reads.network(id)
    // The ledger then refuses the step, or replays a known Idempotency-Key. It cannot apply it without the labels.
    if (network === null) return [networkUpdateCommand(id, NO_REVISION, body)]
    if (body.gateway_name !== undefined && this.#isGatewayEdited(network, earlier))
      throw invalidValueError(
        `${prefix}gateway_name`,
        body.gateway_name,
        'an earlier step changes this gateway, so make both changes in one step',
      )

    // The first edit checks that the network is still as it was read, and the later ones build on that edit.
    const ifRevision = revision ?? (this.#editedTags.has(id) ? null : network.revision)
    const tags = this.#editedTags.get(id) ?? network.tags
    return withFieldPrefix(prefix, () => {
      const edited = tagsWithLabels(tags, body, this.#reads) ?? tags
      this.#editedTags.set(
        id,
        edited.filter(tag => !isLabelRemoval(tag)),
      )
      if (body.gateway !== undefined || body.gateway_name !== undefined)
        this.#editedGatewayIds.add(id)
      return patchSteps(this.#reads, { ...network, tags }, ifRevision, body)
    })
  }

  /** The steps that name a gateway are planned from the state before the transaction, so it must still hold. */
  #isGatewayEdited(network: Network, earlier: readonly (readonly TransactionStep[])[]): boolean {
    if (this.#editedGatewayIds.has(network.id)) return true
    const host = gatewayHostOf(network, this.#reads)
    const isOfHost = (step: TransactionStep) =>
      step.type.startsWith('allocation.') && 'id' in step && step.id === host?.id
    return earlier.some(commands => commands.some(isOfHost))
  }
}

/** The code of the single requests names a field without the path of its step. */
function withFieldPrefix<Value>(prefix: string, plan: () => Value): Value {
  try {
    return plan()
  } catch (thrown) {
    const error = thrown instanceof ServiceRefused ? serviceError(thrown.refusal) : thrown
    if (!(error instanceof ApiError) || error.clause === null) throw error
    const { field, value } = error.fields
    if (typeof field !== 'string' || field.startsWith(prefix)) throw error
    throw invalidValueError(`${prefix}${field}`, value, error.clause)
  }
}
