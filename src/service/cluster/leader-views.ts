// Asks for the leader's view of the members until it can decide a check.
import type { LeaderView, QuorumEvidence } from '../../gateway/index.js'
import type { Access } from '../access.js'
import { peerTimeoutMs } from './peer-timeout.js'

const POLL_MS = 20
/** How long a new leader may need to hear from its followers. */
const HEARD_WITHIN_MS = 1_000

export function pause(clock: Access['service']['internal']['clock']): Promise<void> {
  return new Promise(resolve => clock.after(POLL_MS, resolve))
}

/**
 * A new leader has not yet heard from its followers, so this waits briefly for a view that `isEnough`. The wait counts
 * from each leader's first answer, because the election before it may take any time.
 */
export async function leaderViewAfterContact(
  { service, timeoutMs }: Access,
  isEnough: (view: LeaderView) => boolean,
): Promise<LeaderView> {
  const { clock } = service.internal
  const deadlineMs = clock.monotonicMs() + timeoutMs
  let wait: { readonly term: number; readonly untilMs: number } | undefined
  for (;;) {
    const view = await service.leaderView(timeoutMs)
    const nowMs = clock.monotonicMs()
    if (wait?.term !== view.term)
      wait = { term: view.term, untilMs: nowMs + peerTimeoutMs(service, HEARD_WITHIN_MS) }
    if (isEnough(view) || nowMs >= Math.min(wait.untilMs, deadlineMs)) return view
    await pause(clock)
  }
}

/**
 * Has the leader append a new entry (the probe), and waits until the nodes that have stored it are enough. The wait ends
 * early once the nodes that may still store it cannot be enough, and at the latest with the request's timeout.
 */
export async function leaderViewAfterProbe(
  access: Access,
  isEnough: (view: LeaderView & QuorumEvidence) => boolean,
): Promise<LeaderView & QuorumEvidence> {
  const { service, timeoutMs } = access
  const { clock } = service.internal
  const untilMs = clock.monotonicMs() + timeoutMs
  const known = await leaderViewAfterContact(access, isEnough)
  const needsNoProbe = isEnough({ ...known, probeIndex: Number.POSITIVE_INFINITY })
  if (needsNoProbe || !isEnough(known)) return known
  let probed = await service.leaderView(timeoutMs, { probesDisks: true })
  for (;;) {
    await pause(clock)
    const view = await leaderViewAfterContact(access, isEnough)
    // A new leader has appended an entry of its own, and may have overwritten the probe.
    if (view.term !== probed.term) probed = view
    const evidence = { ...view, probeIndex: probed.lastIndex }
    if (isEnough(evidence) || !isEnough(view) || clock.monotonicMs() >= untilMs) return evidence
  }
}
