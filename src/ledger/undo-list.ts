// Rolls back in-memory state when a bulk or transaction is refused partway.
// All state shares one list, since changes must be undone in reverse order.
import { assert } from '../lib/index.js'

export class UndoList {
  /** null outside of an attempt. */
  private steps: (() => void)[] | null = null

  /** @param takeBack undoes the change just made; it runs against the state right after that change */
  push(takeBack: () => void): void {
    this.steps?.push(takeBack)
  }

  /** Undoes everything pushed during `run` if it returns false. */
  attempt(run: () => boolean): void {
    assert(this.steps === null, 'attempts do not nest')
    const steps: (() => void)[] = []
    this.steps = steps
    const kept = run()
    this.steps = null
    if (!kept) for (const takeBack of steps.reverse()) takeBack()
  }
}
