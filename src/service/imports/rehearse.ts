// Plans an import for its uploader, and has the store rehearse it. The plan's own logic is in `rehearsedPlan`.
import {
  type PlanNeed,
  type PlanParts,
  type RehearsedPlan,
  rehearsedPlan,
} from '../../import/index.js'
import type { RehearsalTerms, Surprise } from '../../ledger/index.js'
import { NoRoomError } from '../../store/index.js'
import type { Access } from '../access.js'
import { MemberImports } from '../addresses/hosts/member-imports.js'
import { startRehearsal } from '../previews/start-rehearsal.js'
import { type StepRehearsal, TRIAL_STEPS_MAX, TrialRehearsal } from '../previews/trial-rehearsal.js'
import { ServiceRefused } from '../refusals.js'
import { visitInSlices } from '../time-slicer.js'
import { roomToRehearse } from './disk-space.js'
import { ImportState } from './import-state.js'

/** About what a step adds to the copy, with its indexes. */
const BYTES_PER_STEP = 1000

type Request = Omit<Parameters<typeof rehearsedPlan>[0], 'version' | 'state'>
/** null if it was rehearsed. */
export type WhyNotRehearsed = 'no-room' | 'failed' | null

/** A plan that cannot be rehearsed is still a plan. @throws FileRefused, or the reason why the client is gone */
export async function planAndRehearse(
  access: Access,
  request: Request,
): Promise<RehearsedPlan & { readonly whyNotRehearsed: WhyNotRehearsed }> {
  const planning = rehearsedPlan({
    ...request,
    checkStep: step => MemberImports.of(access)?.checkStep(step) ?? null,
    version: access.view.reads.cluster()?.commandVersion ?? 1,
    state: () => new ImportState(access.view, access.rights),
  })
  const stage = new Stage(access, request.options.source?.name)
  try {
    let step = planning.next(null)
    function* untilNeed(): Generator<void> {
      for (; step.value === null; step = planning.next(null)) yield
    }
    for (;;) {
      await visitInSlices(access, untilNeed(), () => {})
      if (step.done) return { ...step.value, whyNotRehearsed: stage.whyNot }
      step = planning.next(await stage.meet(step.value as NonNullable<PlanNeed>))
    }
  } finally {
    await stage.close()
  }
}

/** The rehearsal under way, if any. */
class Stage {
  whyNot: WhyNotRehearsed = null
  #rehearsal: StepRehearsal | null = null
  readonly #gone = new AbortController()
  readonly #unsubscribe: () => void

  /** @param source the name of the source that runs, if any */
  constructor(
    private readonly access: Access,
    private readonly source: string | undefined,
  ) {
    this.#unsubscribe = access.client.onGone(reason => this.#gone.abort(reason))
  }

  /** @returns null from the first failure on */
  async meet(need: NonNullable<PlanNeed>): Promise<readonly Surprise[] | null> {
    if (this.whyNot !== null) return null
    try {
      if (need.type === 'run') return (await this.#rehearsal?.run(need.steps)) ?? null
      await this.#rehearsal?.close()
      this.#rehearsal = await this.#begin(need.parts)
    } catch (error) {
      this.#gone.signal.throwIfAborted()
      // The queue is full only briefly, so a retry gets a better preview than one that was not rehearsed.
      if (error instanceof ServiceRefused) throw error
      this.whyNot = error instanceof NoRoomError ? 'no-room' : 'failed'
      this.access.service.internal.log.warn({ err: error }, 'an import could not be rehearsed')
    }
    return null
  }

  async close(): Promise<void> {
    this.#unsubscribe()
    await this.#rehearsal?.close()
  }

  async #begin(parts: PlanParts): Promise<StepRehearsal> {
    const { access, source } = this
    const { signal } = this.#gone
    const terms = {
      ...rehearsalTermsOf(access, parts.version),
      ...(source !== undefined && { source }),
    }
    const startCopy = async (): Promise<StepRehearsal> => {
      const room = {
        bytesMax: await roomToRehearse(access.service, parts.bytes),
        growthBytes: parts.stepCount * BYTES_PER_STEP + parts.bytes,
      }
      return startRehearsal(access, terms, room, signal)
    }
    if (parts.stepCount > TRIAL_STEPS_MAX) return startCopy()
    const planned = Array.from({ length: parts.partsWithSteps }, (_, at) => parts.part(at).steps)
    return new TrialRehearsal(access, { terms, planned, startCopy, signal })
  }
}

/** @param version the lowest command version that the steps need */
export function rehearsalTermsOf(access: Access, version = 1): RehearsalTerms {
  return {
    actor: access.actor,
    userId: access.caller?.user.id ?? null,
    narrowing: access.rights?.narrowing ?? null,
    version,
    timeMs: access.service.nowMs(),
  }
}
