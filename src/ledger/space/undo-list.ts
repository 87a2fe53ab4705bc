// Rolls back in-memory state when a bulk command or transaction is refused partway.
// All state shares one list, since changes must be undone in reverse order.

export class UndoList {
  /** null unless `attempt` is running. */
  private steps: (() => void)[] | null = null

  /** @param undo undoes the change just made; it runs against the state right after that change */
  push(undo: () => void): void {
    this.steps?.push(undo)
  }

  /** Undoes everything pushed during `run` if it returns false. An outer attempt can still undo an inner one. */
  attempt(run: () => boolean): void {
    const outer = this.steps
    const steps = outer ?? []
    const start = steps.length
    this.steps = steps
    const committed = run()
    // The undo functions use the ordinary setters, whose pushes must be ignored.
    this.steps = null
    if (!committed) for (const undo of steps.splice(start).reverse()) undo()
    this.steps = outer
  }
}
