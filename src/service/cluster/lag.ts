// Describes a member whose log is far behind the leader's.
import type { LeaderView } from '../../gateway/index.js'
import { keepsUp, roughDuration } from '../../lib/index.js'

const LAG_ENTRIES_MAX = 1_000

/** null unless the member is far behind. A few entries can be enough, because one may have hundreds of kilobytes. */
export function describeLag(
  { lastIndex }: LeaderView,
  peer: LeaderView['progress'][number],
): string | null {
  const lag = lastIndex - peer.match
  const behind = `is ${lag} ${lag === 1 ? 'entry' : 'entries'} behind`
  if (!keepsUp(peer))
    return `${behind}, and has kept the leader waiting for ${roughDuration(peer.waitMs ?? 0)}`
  return lag > LAG_ENTRIES_MAX || peer.state === 'snapshot' ? behind : null
}
