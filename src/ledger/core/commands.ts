// The ledger's commands, as stored in the log. What a command does at a given command version never changes: new
// behaviour needs a new version. Values are JSON-like (numbers, strings, arrays, null). Addresses and CIDRs are
// canonical text, validated by the API layer and parsed again when the command is applied.
// `ifRevision`, unless null, refuses the command if the entity is at another revision. "The entry" is the log entry.
// A "claim" is an allocation of addresses or of a number.

import type { AnyCommandOf, Step } from '../declarations/command.js'
import type { Descriptions } from '../features/descriptions.js'
import type { Principal } from './access/identity.js'
import type { Origin } from './entities.js'
import type { ActionLink } from './history/action-revision.js'

type AnyCommand = AnyCommandOf<Descriptions>
type AnyStep = AnyCommandOf<{
  [Type in keyof Descriptions as Descriptions[Type] extends Step ? Type : never]: Descriptions[Type]
}>

/** A command that may be a step of a transaction, with values in place of references to earlier steps. */
export type StepCommand<Type extends AnyStep['type'] = AnyStep['type']> = Extract<
  AnyStep,
  { readonly type: Type }
>

/** Any command, or one type of command: `Command<'vrf.create'>`. */
export type Command<Type extends AnyCommand['type'] = AnyCommand['type']> = Extract<
  AnyCommand,
  { readonly type: Type }
>

/** A client's Idempotency-Key, hashed with its scope (actor, method, path), and a hash of what it asked for. */
export type IdempotencyKey = { readonly scopeHash: string; readonly requestHash: string }

/**
 * A command as stored in the log, with the session data of the node that received it. (session, sequence) identifies it
 * permanently. `awaitedFrom` is the session's lowest sequence still awaiting a response (Raft thesis, 6.3).
 */
export type Request = {
  /** The command version; at least what `commandVersionOf` requires for this command and principal. */
  readonly version: number
  /** The node's id, and how many times its process has started. */
  readonly session: { readonly nodeId: number; readonly start: number }
  readonly sequence: number
  readonly awaitedFrom: number
  /** The caller, as recorded in history. */
  readonly origin: Origin
  /** The signed-in caller; null for anonymous requests and for commands that the cluster issues itself. */
  readonly principal: Principal | null
  readonly idempotency: IdempotencyKey | null
  readonly command: Command
  /** Absent if the request joins no action. */
  readonly action?: ActionLink
}
