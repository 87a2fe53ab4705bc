// The responder's access to the ledger. It builds exchanges from the current state, and submits commands to the Raft
// log, at most one at a time for each client.

import type { Command, Outcome } from '../../ledger/index.js'
import { type Access, GatewayError, type Reads } from '../../service/index.js'
import type { Reason } from '../diagnostics/reasons.js'
import type { Arrival } from '../transport/limits.js'
import type { Request } from '../transport/message-codec.js'
import type { Exchange } from './exchange.js'
import { exchangesOf } from './scope-selection.js'
import { Senders } from './senders.js'

export type CommandDependencies = {
  readonly access: Pick<Access, 'submitUnchecked'> & { readonly view: { readonly reads: Reads } }
  /** Cluster time. */
  readonly now: () => number
}

const COMMANDS_MAX = 1000
export const ACTOR = 'dhcp'

export class Commands {
  /** The clients that have a command in progress, keyed by network id and client key. */
  readonly #busy = new Set<string>()
  readonly #senders = new Senders()

  constructor(private readonly dependencies: CommandDependencies) {}

  /** Builds one exchange for each enabled scope on the client's segment, from the ledger's current state. */
  exchangesFor(request: Request, arrival: Arrival): Exchange[] {
    const { access, now } = this.dependencies
    const state = { reads: access.view.reads, nowMs: now(), senders: this.#senders }
    return exchangesOf(request, arrival, state)
  }

  /**
   * Rebuilds an exchange from the current state after an `await`. Returns null if its scope no longer serves the
   * client.
   */
  refreshExchange({ request, arrival, network, wire }: Exchange): Exchange | null {
    const all = this.exchangesFor(request, arrival)
    // Networks may have been merged meanwhile, which moves the scope to a network with another id.
    return all.find(one => one.network.id === network.id) ?? (wire ? null : (all[0] ?? null))
  }

  /** @returns the outcome, or a reason if the command was not sent, has an unknown outcome, or hit an internal error */
  async submit({ network, client }: Exchange, command: Command): Promise<Outcome | Reason> {
    const clientKey = `${network.id} ${client.key}`
    if (this.#busy.has(clientKey)) return 'busy'
    if (this.#busy.size >= COMMANDS_MAX) return 'overloaded'
    this.#busy.add(clientKey)
    try {
      const outcome = await this.dependencies.access.submitUnchecked(command, ACTOR)
      return !outcome.ok && outcome.refusal.code === 'internal-error' ? 'failed' : outcome
    } catch (error) {
      if (!(error instanceof GatewayError)) throw error
      return error.code === 'overloaded' ? 'overloaded' : 'no-majority'
    } finally {
      this.#busy.delete(clientKey)
    }
  }
}
