// A Map whose `set` and `delete` are rolled back with a refused transaction.
// Rolling back may change the order of its keys, so no answer may depend on that order.
import type { UndoList } from './undo-list.js'

export class UndoableMap<Key, Value> extends Map<Key, Value> {
  /** @param onChange called after every change, also when one is rolled back */
  constructor(
    private readonly undo: UndoList,
    private readonly onChange: () => void = () => {},
  ) {
    super()
  }

  override set(key: Key, value: Value): this {
    this.beforeChange(key)
    super.set(key, value)
    this.onChange()
    return this
  }

  override delete(key: Key): boolean {
    this.beforeChange(key)
    const existed = super.delete(key)
    this.onChange()
    return existed
  }

  private beforeChange(key: Key): void {
    const old = this.get(key)
    // The list takes nothing while it rolls back, so these calls push no inverses of their own.
    this.undo.push(() => (old === undefined ? this.delete(key) : this.set(key, old)))
  }
}
