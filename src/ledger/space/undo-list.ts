// Rolls back in-memory state when a bulk command or transaction is refused partway.
// All state shares one list, since changes must be undone in reverse order.
import { assert } from '../../lib/index.js'

export class UndoList {
  /** null unless `attempt` is running. */
  private steps: (() => void)[] | null = null

  /** @param undo undoes the change just made; it runs against the state right after that change */
  push(undo: () => void): void {
    this.steps?.push(undo)
  }

  /** Undoes everything pushed during `run` if it returns false. */
  attempt(run: () => boolean): void {
    assert(this.steps === null, 'attempts do not nest')
    const steps: (() => void)[] = []
    this.steps = steps
    const committed = run()
    this.steps = null
    if (!committed) for (const undo of steps.reverse()) undo()
  }
}
