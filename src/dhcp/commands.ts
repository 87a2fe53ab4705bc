// Sends the responder's commands to the log, one at a time for each client, and gives the state after a wait.
import type { Command, Outcome } from '../ledger/index.js'
import { type Access, GatewayError, type Reads } from '../service/index.js'
import { type Exchange, exchangeOf } from './exchange.js'
import type { Reason } from './reasons.js'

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

  constructor(private readonly dependencies: CommandDependencies) {}

  /** The message in the ledger as that is now. null if it has no scope. */
  look({ request, arrival }: Pick<Exchange, 'request' | 'arrival'>): Exchange | null {
    const { access, now } = this.dependencies
    return exchangeOf(request, arrival, { reads: access.view.reads, nowMs: now() })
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
