// Carries the Raft thread's measurements to the metrics registry in the main thread, a few times per second.
import { standardError } from '../../observe/index.js'
import type { Channel, Clock, RaftMetrics } from '../../raft/index.js'

const RELAY_EVERY_MS = 100
/** Further observations are dropped, which happens only while the main thread is stalled. */
const OBSERVATIONS_MAX = 20_000

const RELAYED = [
  'logWriteSeconds',
  'logWriteEntries',
  'snapshotSentSeconds',
  'snapshotsFailedTotal',
  'snapshotsInstalledTotal',
  'threadStallSeconds',
  'diskStallsTotal',
  'historyConflictsTotal',
] as const satisfies readonly (keyof RaftMetrics)[]

type Batch = {
  /** Pairs of a position in `RELAYED` and a value. */
  readonly observations: readonly number[]
  /** How many log lines the Raft thread could not write since the last batch. */
  readonly lostLineCount: number
}

export type ToMetrics = { observe(batch: Batch): void }

/** Called in the main thread. */
export function observeAll(metrics: RaftMetrics, { observations, lostLineCount }: Batch): void {
  for (let at = 0; at < observations.length; at += 2) {
    const name = RELAYED[observations[at] as number] as keyof RaftMetrics
    metrics[name]?.(observations[at + 1] as number)
  }
  standardError.countDropped(lostLineCount)
}

/** Called in the Raft thread. Only one batch is in the channel at a time. */
export function relayedMetrics(channel: Channel, clock: Clock): RaftMetrics {
  const main = channel.remote<ToMetrics>()
  let observations: number[] = []
  let toldLineCount = 0
  const relay = async (): Promise<void> => {
    const batch = { observations, lostLineCount: standardError.droppedCount - toldLineCount }
    observations = []
    toldLineCount = standardError.droppedCount
    if (batch.observations.length > 0 || batch.lostLineCount > 0) await main.call('observe', batch)
    clock.after(RELAY_EVERY_MS, () => void relay())
  }
  void relay()
  const observerOf =
    (position: number) =>
    (value = 0): void => {
      if (observations.length < 2 * OBSERVATIONS_MAX) observations.push(position, value)
    }
  return Object.fromEntries(RELAYED.map((name, position) => [name, observerOf(position)]))
}
