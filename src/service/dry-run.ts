// Runs the code of a write without changing anything. The ledger runs the rule of each command and rolls it back, so
// the refusal and the warnings come from the same code as those of the real request.
import type { SubmitContext } from '../gateway/index.js'
import {
  type Command,
  commandVersionOf,
  type DeletionCommand,
  type DeletionPreview,
  isPreviewable,
  type NetworkCommand,
  type NetworkEffects,
  type Outcome,
  type Refusal,
  type Result,
  type Warning,
} from '../ledger/index.js'
import { assert } from '../lib/index.js'
import { NoRoomError, type Preview, type PreviewQuestion } from '../store/index.js'
import type { Access } from './access.js'
import type { EndTurn } from './previews/turn-queue.js'
import { ServiceRefused } from './refusals.js'
import { requireVersion } from './require-version.js'

export type DryRunRefusal =
  | { readonly code: 'no-dry-run' }
  | { readonly code: 'no-room-for-dry-run' }
  | { readonly code: 'too-many-previews' }

/** A dry run that is under way. */
export type DryRun = {
  /** Takes the gateway's place, so that no command reaches the log. */
  readonly submit: (command: Command, context: SubmitContext) => Promise<Outcome>
  readonly endTurn: EndTurn
}

/** What a dry run wants to know besides the outcome. */
type Extras = Pick<PreviewQuestion, 'effectsOf' | 'contentsOf' | 'following'>

/** Unwinds a write whose command would be accepted, since the code after it expects to find the change. */
class Accepted extends Error {}

/**
 * Runs `write` up to its first accepted command, and leaves the warnings in `access`.
 * @returns the result that this command would have; null if there is no such command @throws as `write` would
 */
export async function dryRun(access: Access, write: () => unknown): Promise<Result | null> {
  const accepted = await untilAccepted(access, write, () => ({}))
  return accepted?.outcome.ok ? accepted.outcome.result : null
}

/** Like `dryRun`, for a `write` that submits a deletion. @returns what it would delete @throws as `write` would */
export async function dryRunOfDeletion(
  access: Access,
  write: () => unknown,
): Promise<DeletionPreview> {
  const accepted = await untilAccepted(access, write, command => ({
    contentsOf: command as DeletionCommand,
  }))
  assert(accepted?.contents !== undefined, 'the write has submitted its deletion')
  return accepted.contents
}

/**
 * Runs all of `write`, which must not read what it has written.
 * @param command what `write` submits, alone or as a first step @throws as `write` would
 */
export async function dryRunOfNetworks(
  access: Access,
  command: NetworkCommand,
  write: () => unknown,
): Promise<NetworkEffects> {
  let effects: NetworkEffects | undefined
  await rehearsing(access, write, async (submitted, ask) => {
    // A second attempt, with another revision of If-Match, differs from `command`.
    const effectsOf = submitted.type === command.type ? (submitted as NetworkCommand) : command
    const answer = await ask({ effectsOf })
    effects = answer.effects
    return answer.outcome
  })
  assert(effects !== undefined, 'the write has submitted its command')
  return effects
}

/**
 * Rehearses commands in order, each with the effects of the accepted ones before it.
 * @returns for each command, its refusal or null. They are not yet filtered for the caller. @throws Refused, ServiceRefused
 */
export async function refusalsOfSequence(
  access: Access,
  [first, ...following]: readonly Command[],
): Promise<{ readonly refusals: (Refusal | null)[]; readonly warnings: Warning[] }> {
  let outcomes: readonly Outcome[] = []
  if (first !== undefined)
    await rehearsing(
      access,
      () => access.submit(first, null),
      async (_, ask) => {
        const answer = await ask(following.length === 0 ? {} : { following })
        outcomes = [answer.outcome, ...(answer.following ?? [])]
        throw new Accepted()
      },
    )
  return {
    refusals: outcomes.map(outcome => (outcome.ok ? null : outcome.refusal)),
    warnings: outcomes.flatMap(outcome => (outcome.ok && outcome.warnings) || []),
  }
}

/** @returns null if `write` has ended without an accepted command */
async function untilAccepted(
  access: Access,
  write: () => unknown,
  extrasOf: (command: Command) => Extras,
): Promise<Preview | null> {
  let accepted: Preview | null = null
  await rehearsing(access, write, async (command, ask) => {
    const answer = await ask(extrasOf(command))
    if (!answer.outcome.ok) return answer.outcome
    access.warn(answer.outcome.warnings)
    accepted = answer
    throw new Accepted()
  })
  return accepted
}

/** Every dry run passes through here, so none can avoid the node's budget for previews. */
async function rehearsing(
  access: Access,
  write: () => unknown,
  onSubmit: (command: Command, ask: (extras: Extras) => Promise<Preview>) => Promise<Outcome>,
): Promise<void> {
  // A request with both the prefix and the parameter has its turn already.
  const outer = access.rehearsal
  const gone = new AbortController()
  const unsubscribe = access.client.onGone(reason => gone.abort(reason))
  let endTurn: EndTurn | undefined
  try {
    if (outer === null) {
      // This is the only read that asks the leader, so that no turn has to wait for the network.
      await access.read()
      endTurn = await access.service.previews.handlers.take(access.callerKey, gone.signal)
    }
    const turn = { signal: gone.signal, end: outer?.endTurn ?? (endTurn as EndTurn) }
    access.rehearsal = {
      endTurn: turn.end,
      submit: (command, context) =>
        onSubmit(command, extras => preview(access, { command, ...extras }, context, turn)),
    }
    await access.read()
    await write()
  } catch (error) {
    if (!(error instanceof Accepted)) throw error
  } finally {
    access.rehearsal = outer
    endTurn?.()
    unsubscribe()
  }
}

/** Tries the command on the main thread, which checks its target and the caller, and uses a copy only if it must. */
async function preview(
  access: Access,
  asked: Extras & { readonly command: Command },
  { origin, principal = null, version = 1 }: SubmitContext,
  { signal, end: endTurn }: { readonly signal: AbortSignal; readonly end: EndTurn },
): Promise<Preview> {
  const { command } = asked
  if (!isPreviewable(command)) throw new ServiceRefused({ code: 'no-dry-run' })
  const { service, client, callerKey } = access
  const { previews } = service
  const { store } = service.internal
  const currentQuestion = async (): Promise<PreviewQuestion> => {
    do await access.read()
    while (store.isLoading)
    requireVersion(store.reads, Math.max(version, commandVersionOf(command, principal)))
    return { ...asked, principal, origin, nowMs: service.nowMs() }
  }
  const tryHere = async (): Promise<Preview | null> => {
    await service.heavyWork.turn('preview')
    return store.tryPreview(await currentQuestion(), signal)
  }
  // Work is split into several commands only if it is large.
  const tried = asked.following ? null : await previews.rules.run(callerKey, signal, tryHere)
  if (tried !== null) return tried
  // Small previews need not wait while this one runs in another thread.
  endTurn()
  return previews.copies.run(callerKey, signal, async () => {
    const reservation = previews.openReservation()
    try {
      await reservation.waitToResize(previews.bytesOfCopy(store.reads), client)
      return await store.previewOnCopy(await currentQuestion(), signal)
    } catch (error) {
      throw error instanceof NoRoomError
        ? new ServiceRefused({ code: 'no-room-for-dry-run' })
        : error
    } finally {
      reservation.release()
    }
  })
}
