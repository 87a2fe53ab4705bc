// A set of DNS names that finds the names below a name without visiting the others.

import { valueAt } from '../../../lib/index.js'
import { parentNameOf } from '../../core/dns/names.js'

export class NameTree {
  readonly #names = new Set<string>()
  /** Includes the ancestors of the names in the set, so that a search can descend one label at a time. */
  readonly #children = new Map<string, Set<string>>()

  constructor(names: Iterable<string> = []) {
    for (const name of names) this.add(name)
  }

  add(name: string): void {
    this.#names.add(name)
    for (let child = name; child !== ''; child = parentNameOf(child)) {
      const siblings = valueAt(this.#children, parentNameOf(child), new Set<string>())
      if (siblings.has(child)) return
      siblings.add(child)
    }
  }

  delete(name: string): void {
    this.#names.delete(name)
    for (let child = name; child !== ''; child = parentNameOf(child)) {
      if (this.#names.has(child) || this.hasBelow(child)) return
      const parent = parentNameOf(child)
      const siblings = this.#children.get(parent)
      siblings?.delete(child)
      if (siblings?.size === 0) this.#children.delete(parent)
    }
  }

  hasBelow(name: string): boolean {
    return this.#children.has(name)
  }

  /** The names below this one that have no other name of the set in between, in no fixed order. */
  *directlyBelow(name: string): Generator<string> {
    for (const child of this.#children.get(name) ?? [])
      if (this.#names.has(child)) yield child
      else yield* this.directlyBelow(child)
  }

  /** The name itself, if it is in the set, and all names below it, in no fixed order. */
  *within(name: string): Generator<string> {
    if (this.#names.has(name)) yield name
    for (const child of this.#children.get(name) ?? []) yield* this.within(child)
  }
}
