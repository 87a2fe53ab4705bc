// The errors with which the service refuses a request. Each has a code and data, from which each protocol builds its
// own message.

import type { WorkloadRefusal } from '../auth/index.js'
import type { Outcome, Refusal, Result } from '../ledger/index.js'
import type { SignInRefusal } from './access/sign-in.js'
import type { GatewayNameRefusal } from './addresses/gateway-names.js'
import type { MemberRefusal } from './cluster/checks.js'
import type { JoinRefusal } from './cluster/joining.js'
import type { DryRunRefusal } from './dry-run.js'
import type { WatchRefusal } from './history/changes/watch-hub.js'
import type { UndoRefusal } from './history/undo/undo.js'
import type { ImportRefusal } from './imports/store-plan.js'
import type { MemoryRefusal } from './memory-budget.js'
import type { SightingRefusal } from './sightings/actions.js'
import type { SiteRefusal } from './sites/rename.js'

/** The ledger refused a command, or would refuse this caller. */
export class Refused extends Error {
  override readonly name = 'Refused'
  constructor(
    readonly refusal: Refusal,
    /** The revision of the original request, if this refusal is replayed for a repeated idempotency key. */
    readonly replayedFrom: number | null = null,
  ) {
    super(refusal.code)
  }
}

export type ServiceRefusal =
  | UndoRefusal
  | DryRunRefusal
  | GatewayNameRefusal
  | ImportRefusal
  | JoinRefusal
  | MemberRefusal
  | MemoryRefusal
  | SightingRefusal
  | SignInRefusal
  | SiteRefusal
  | WatchRefusal
  | WorkloadRefusal

/** The service itself refused, before anything reached the log. */
export class ServiceRefused extends Error {
  override readonly name = 'ServiceRefused'
  constructor(readonly refusal: ServiceRefusal) {
    super(refusal.code)
  }
}

/** The revision of the first request, if the outcome is a replay; otherwise null. */
export function replayedFrom({ revision, originalRevision }: Outcome): number | null {
  return originalRevision === revision ? null : originalRevision
}

/** @throws Refused */
export function resultOf(outcome: Outcome): Result {
  if (outcome.ok) return outcome.result
  throw new Refused(outcome.refusal, replayedFrom(outcome))
}

export type ResultOf<Type extends Result['type']> = Extract<Result, { readonly type: Type }>

/** @throws Error when the result is of another type, which is a bug */
export function expectResult<Type extends Result['type']>(
  result: Result,
  type: Type,
): ResultOf<Type> {
  if (result.type === type) return result as ResultOf<Type>
  throw new Error(`The ledger returned ${result.type} where ${type} was expected.`)
}
