// Tells the command gate, which runs in the Raft thread, which command versions every member can apply.
import type { Channel } from '../raft/index.js'
import type { StoreView } from '../store/index.js'

export type ToCommandGate = { versionInUse(version: number): void }
export type ToVersionSource = { versionLimit(): number }

export type VersionSourceDependencies = {
  readonly store: Pick<StoreView, 'reads' | 'onApplied'>
  /** The highest command version that every member can apply. Called on the leader. */
  readonly versionLimit: () => number
}

/** Called in the main thread, once the gate exists. Returns a function that unsubscribes from the store. */
export function serveCommandVersions(
  channel: Channel,
  { store, versionLimit }: VersionSourceDependencies,
): () => void {
  const gate = channel.remote<ToCommandGate>()
  let toldVersion = 1
  const versionInUse = (): number => store.reads.cluster()?.commandVersion ?? 1
  const tellVersion = (): void => {
    if (versionInUse() === toldVersion) return
    toldVersion = versionInUse()
    gate.tell('versionInUse', toldVersion)
  }
  channel.serve<ToVersionSource>({ versionLimit: () => Math.max(versionInUse(), versionLimit()) })
  tellVersion()
  return store.onApplied(tellVersion)
}
