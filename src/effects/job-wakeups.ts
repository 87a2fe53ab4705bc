// What wakes a sleeping job: all that can change what it reads.

type Subscribe = (listener: () => void) => () => void

/**
 * Any applied entry wakes every job. Telling which entries concern a job would risk missing one, and would save only
 * one cheap round a pause.
 * @returns the `onWake` of a job
 */
export function jobWakeups(
  /** `onApplied` also fires when a snapshot was installed. */
  store: { readonly onApplied: Subscribe },
  raft: { readonly onStatus: Subscribe; readonly onTimeJump: Subscribe },
  ...others: readonly Subscribe[]
): Subscribe {
  return listener => {
    const subscriptions = [
      store.onApplied(listener),
      raft.onStatus(listener),
      raft.onTimeJump(listener),
      ...others.map(subscribe => subscribe(listener)),
    ]
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe()
    }
  }
}
