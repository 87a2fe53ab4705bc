// Compares every name once, and applies the differences unless this is a dry run.
import { orAborted } from '../lib/index.js'
import type { Row } from './compare.js'
import { PushError } from './errors.js'
import { type PushOptions, withSession } from './session.js'

export type Outcome = {
  readonly rows: readonly Row[]
  /** Why the run ended early, or why a dry run would be stopped. `rows` has what was done until then. */
  readonly failure: Error | null
}

/** @throws PushError, ServerUnreachableError, or what `WantedNames` throws, before anything is changed */
export function pushOnce(options: PushOptions): Promise<Outcome> {
  return withSession(options, async ({ state, metrics, createPusher }) => {
    const rows: Row[] = []
    const pusher = await createPusher(row => rows.push(row))
    const { hold } = pusher.inventory
    const advice = 'Review the removals with --dry-run, and add --force if they are intended'
    const stopped =
      hold === null ? null : new PushError(`${hold}, so nothing was changed. ${advice}`)
    if (stopped !== null && !options.isDryRun) throw stopped
    pusher.start(options.adopt)
    const interruption = await orAborted(pusher.atRest(), options.signal).catch(async reason => {
      await pusher.stop()
      return reason as Error
    })
    await state.flush()
    const { figures } = pusher
    await metrics?.update(figures, figures.pending === 0, true)
    return { rows: [...rows], failure: interruption ?? pusher.failure ?? stopped }
  })
}
