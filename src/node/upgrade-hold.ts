// Notes since when this node's `upgrade.hold` has kept something back. The state cannot hold that: the earlier release
// must be able to read it.
import { systemClock } from '../raft/index.js'
import type { NodeResources } from './node-resources.js'
import { canBeHeld } from './versions.js'

/** @returns a function that stops it */
export function noteHold({ config, state: { store }, nodeLog, fail }: NodeResources): () => void {
  const { directory } = nodeLog
  if (!config.holdsUpgrade && directory.identity.heldSinceMs === undefined) return () => {}
  let wasHeld: boolean | null = null
  const look = (): void => {
    const cluster = store.reads.cluster()
    const isHeld = config.holdsUpgrade && canBeHeld(cluster?.commandVersion ?? 1)
    if (cluster === null || isHeld === wasHeld) return
    wasHeld = isHeld
    directory.recordHold(isHeld ? systemClock.wallMs() : null).catch(fail)
  }
  look()
  return store.onApplied(look)
}
