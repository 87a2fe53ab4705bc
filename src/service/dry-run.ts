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
} from '../ledger/index.js'
import { assert } from '../lib/index.js'
import { NoRoomError, type Preview } from '../store/index.js'
import type { Access } from './access.js'
import { Refused, ServiceRefused } from './refusals.js'
import { requireVersion } from './require-version.js'

export type DryRunRefusal =
  | { readonly code: 'no-dry-run' }
  | { readonly code: 'no-room-for-dry-run' }

/** Unwinds a write whose command would be accepted, since the code after it expects to find the change. */
class Accepted extends Error {}

/** Runs `write` up to its first accepted command, and leaves the warnings in `access`. @throws as `write` would */
export async function dryRun(access: Access, write: () => unknown): Promise<void> {
  await rehearsing(access, write, async (command, context) => {
    const { outcome } = await preview(access, command, context, null)
    if (!outcome.ok) return outcome
    access.warn(outcome.warnings)
    throw new Accepted()
  })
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
  let effects: NetworkEffects | null = null
  await rehearsing(access, write, async (submitted, context) => {
    // A second attempt, with another revision of If-Match, differs from `command`.
    const effectsOf = submitted.type === command.type ? (submitted as NetworkCommand) : command
    const answer = await preview(access, submitted, context, effectsOf)
    effects = answer.effects
    return answer.outcome
  })
  assert(effects !== null, 'the write has submitted its command')
  return effects
}

/** What the command would delete. Call it after `dryRun`, which has checked the caller. @throws Refused */
export function contentsToDelete(access: Access, command: DeletionCommand): DeletionPreview {
  const { service, principal } = access
  const { plan } = service.internal.store.reads
  const contents = plan.previewDeletion(command, principal, service.nowMs())
  if ('refusal' in contents) throw new Refused(access.refusalAsSeen(contents.refusal))
  return contents
}

async function rehearsing(
  access: Access,
  write: () => unknown,
  rehearse: (command: Command, context: SubmitContext) => Promise<Outcome>,
): Promise<void> {
  const outer = access.rehearse
  access.rehearse = rehearse
  try {
    await write()
  } catch (error) {
    if (!(error instanceof Accepted)) throw error
  } finally {
    access.rehearse = outer
  }
}

async function preview(
  access: Access,
  command: Command,
  { origin, principal = null, version = 1 }: SubmitContext,
  effectsOf: NetworkCommand | null,
): Promise<Preview> {
  if (!isPreviewable(command)) throw new ServiceRefused({ code: 'no-dry-run' })
  const { service, client } = access
  const { store } = service.internal
  do await access.read()
  while (store.isLoading)
  requireVersion(store.reads, Math.max(version, commandVersionOf(command, principal)))
  const gone = new AbortController()
  const unsubscribe = client.onGone(reason => gone.abort(reason))
  try {
    const question = { command, principal, origin, nowMs: service.nowMs(), effectsOf }
    return await store.preview(question, gone.signal)
  } catch (error) {
    throw error instanceof NoRoomError ? new ServiceRefused({ code: 'no-room-for-dry-run' }) : error
  } finally {
    unsubscribe()
  }
}
