// Sends the responder's commands to the log, one at a time for each client, and gives the state after a wait.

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
  /** The clients that have a command under way, in each network. */
  readonly #busy = new Set<string>()
  readonly #senders = new Senders()

  constructor(private readonly dependencies: CommandDependencies) {}

  /** The message in each scope of its wire, in the ledger as that is now. */
  lookAtWire(request: Request, arrival: Arrival): Exchange[] {
    const { access, now } = this.dependencies
    const state = { reads: access.view.reads, nowMs: now(), senders: this.#senders }
    return exchangesOf(request, arrival, state)
  }

  /** The same exchange after a wait. null if its scope no longer answers there. */
  look({ request, arrival, network, wire }: Exchange): Exchange | null {
    const all = this.lookAtWire(request, arrival)
    // A merge may have given the scope to another network.
    return all.find(one => one.network.id === network.id) ?? (wire ? null : (all[0] ?? null))
  }

  /** @returns a reason if it was not sent, its outcome is unknown, or it met a bug */
  async submit({ network, client }: Exchange, command: Command): Promise<Outcome | Reason> {
    const name = `${network.id} ${client.key}`
    if (this.#busy.has(name)) return 'busy'
    if (this.#busy.size >= COMMANDS_MAX) return 'overloaded'
    this.#busy.add(name)
    try {
      const outcome = await this.dependencies.access.submitUnchecked(command, ACTOR)
      return !outcome.ok && outcome.refusal.code === 'internal-error' ? 'failed' : outcome
    } catch (error) {
      if (!(error instanceof GatewayError)) throw error
      return error.code === 'overloaded' ? 'overloaded' : 'no-majority'
    } finally {
      this.#busy.delete(name)
    }
  }
}
