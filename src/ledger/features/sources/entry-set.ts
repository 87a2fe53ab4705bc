// A set of networks, allocations and reservations, in the compact text that a source and its runs store.
//
// The text has one section for each kind, separated by semicolons. A section lists spans of consecutive ids, each as
// two numbers in base 36: its distance from the end of the previous span, and its length minus one.

import type { EntryReference, SourceEntryKind } from './steps.js'

type Span = readonly [first: number, last: number]
type Spans = Readonly<Record<SourceEntryKind, readonly Span[]>>

const KINDS: readonly SourceEntryKind[] = ['network', 'allocation', 'reservation']
const RADIX = 36
/** The limit for each kind. Beyond it, the closest spans are joined, so the set may gain entries but never loses one. */
export const ENTRY_SPANS_MAX = 5000
/** A number has at most 11 digits, and a separator. */
export const ENTRY_SET_CHARACTERS_MAX = KINDS.length * ENTRY_SPANS_MAX * 2 * 12
const WELL_FORMED = /^[0-9a-z,]*;[0-9a-z,]*;[0-9a-z,]*$/

export class EntrySet {
  /** Consecutive steps of a run usually ask about the same set. */
  static #lastParsed: { readonly text: string; readonly set: EntrySet } | null = null

  private constructor(private readonly spans: Spans) {}

  /** @param text null stands for the empty set */
  static parse(text: string | null): EntrySet {
    if (text === null) return new EntrySet(byKind(() => []))
    if (EntrySet.#lastParsed?.text !== text) {
      const sections = text.split(';')
      const set = new EntrySet(byKind(kind => parseSpans(sections[KINDS.indexOf(kind)] ?? '')))
      EntrySet.#lastParsed = { text, set }
    }
    return EntrySet.#lastParsed.set
  }

  static isText(text: string): boolean {
    return text.length <= ENTRY_SET_CHARACTERS_MAX && WELL_FORMED.test(text)
  }

  has({ kind, id }: EntryReference): boolean {
    const spans = this.spans[kind]
    let low = 0
    let high = spans.length
    while (low < high) {
      const middle = (low + high) >>> 1
      const [first, last] = spans[middle] as Span
      if (id < first) high = middle
      else if (id > last) low = middle + 1
      else return true
    }
    return false
  }

  with(added: { readonly [Kind in SourceEntryKind]?: Iterable<number> }): EntrySet {
    return new EntrySet(byKind(kind => withIds(this.spans[kind], added[kind] ?? [])))
  }

  /** @returns null for the empty set */
  toText(): string | null {
    const sections = KINDS.map(kind => spansText(this.spans[kind]))
    return sections.some(section => section !== '') ? sections.join(';') : null
  }
}

function byKind(spansOf: (kind: SourceEntryKind) => readonly Span[]): Spans {
  return {
    network: spansOf('network'),
    allocation: spansOf('allocation'),
    reservation: spansOf('reservation'),
  }
}

function withIds(spans: readonly Span[], ids: Iterable<number>): Span[] {
  const added: [number, number][] = []
  for (const id of Float64Array.from(ids).sort()) {
    const previous = added.at(-1)
    if (previous !== undefined && id <= previous[1] + 1) previous[1] = id
    else added.push([id, id])
  }
  const sorted = [...spans, ...added].sort(([one], [other]) => one - other)
  return limited(joined(sorted, distance => distance <= 1))
}

function limited(spans: Span[]): Span[] {
  const excess = spans.length - ENTRY_SPANS_MAX
  if (excess <= 0) return spans
  const distances = Float64Array.from(
    spans.slice(1),
    ([first], index) => first - (spans[index] as Span)[1],
  ).sort()
  const widest = distances[excess - 1] as number
  let widestLeft = excess - distances.indexOf(widest)
  return joined(spans, distance => distance < widest || (distance === widest && widestLeft-- > 0))
}

/** @param isClose whether a span that begins so far after the end of the previous one becomes a part of it */
function joined(sorted: readonly Span[], isClose: (distance: number) => boolean): Span[] {
  const spans: [number, number][] = []
  for (const [first, last] of sorted) {
    const previous = spans.at(-1)
    if (previous !== undefined && isClose(first - previous[1]))
      previous[1] = Math.max(previous[1], last)
    else spans.push([first, last])
  }
  return spans
}

function spansText(spans: readonly Span[]): string {
  return spans
    .flatMap(([first, last], index) => [first - (spans[index - 1]?.[1] ?? 0), last - first])
    .map(value => value.toString(RADIX))
    .join(',')
}

function parseSpans(section: string): Span[] {
  const values = section.split(',').map(digits => Number.parseInt(digits, RADIX) || 0)
  const spans: Span[] = []
  for (let index = 1; index < values.length; index += 2) {
    const first = (spans.at(-1)?.[1] ?? 0) + (values[index - 1] as number)
    spans.push([first, first + (values[index] as number)])
  }
  return spans
}
