// Tells a list that enumerates a network, where an address without details is free, from a list of what is in use.

import { textOf } from './sheet.js'
import type { SheetRows } from './sheet-rows.js'

/** A list of fewer addresses enumerates only a network that has no more. */
const ENUMERATED_MIN = 16
/** An enumeration may skip some parts, such as a DHCP range, but a list of what is in use has gaps all over. */
const ADDRESSES_PER_GAP_MIN = 10
const LAST_PART = /^(.*[.:])?([0-9a-f]{1,4})(?:\/[\d.]+)?$/

export class Enumeration {
  /** The last parts of the listed addresses, by what precedes them: '' for short addresses. */
  readonly #listed = new Map<string, Set<number>>()
  readonly #answers = new Map<string, boolean>()

  /** @param at the index of the address column */
  constructor(lines: SheetRows, at: number) {
    for (const { cells } of lines) {
      const [start, last] = partsOf(textOf(cells[at]))
      if (last >= 0) this.#listed.set(start, (this.#listed.get(start) ?? new Set()).add(last))
    }
  }

  /** Whether the list enumerates the network of this address, or its /24 if the network is larger or unknown. */
  covers(cell: string, prefixLength: number | null): boolean {
    const [start, last] = partsOf(cell)
    const size = start.includes(':') ? 2 ** 16 : 2 ** (32 - Math.max(prefixLength ?? 0, 24))
    const part = Math.floor(last / size)
    const key = `${start} ${size} ${part}`
    if (!this.#answers.has(key)) {
      const all = this.#listed.get(start) ?? new Set()
      const listed = [...all].filter(one => Math.floor(one / size) === part)
      const gaps = listed.filter(one => !all.has(one + 1)).length - 1
      const isLong = listed.length >= Math.min(ENUMERATED_MIN, Math.max(size - 2, 2))
      this.#answers.set(key, isLong && gaps <= listed.length / ADDRESSES_PER_GAP_MIN)
    }
    return this.#answers.get(key) === true
  }
}

/** The last part is NaN if the text is not one address. */
function partsOf(text: string): [start: string, last: number] {
  const [, start = '', last = ''] = LAST_PART.exec(text.toLowerCase()) ?? []
  return [/\d/.test(start) ? start : '', Number.parseInt(last, start.includes(':') ? 16 : 10)]
}
