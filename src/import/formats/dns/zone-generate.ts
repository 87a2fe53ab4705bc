// BIND's `$GENERATE start-stop[/step] owner [ttl] [class] type data`, which stands for a record for each number.
import { GENERATED_CHARACTERS_MAX, GENERATED_RECORDS_MAX } from '../../limits.js'
import { type FileRefused, RowRefused } from '../../refusal.js'

const RANGE = /^(\d{1,10})-(\d{1,10})(?:\/(\d{1,10}))?$/
/** An escaped character, `$$`, or `$` with or without `{offset,width,base}`. */
const PLACEHOLDER = /\\.|\$\$|\$(?:\{([^}]*)\}?)?/g
const MODIFIERS = /^([+-]?\d{1,10})(?:,(\d{1,2})(?:,([doxXnN]))?)?$/
const RADIX: { readonly [base: string]: number } = { d: 10, o: 8 }

/** Counts what all statements of a file generate. */
export class RecordGenerator {
  #count = 0
  #characters = 0

  /** @returns the records as lines, or why the statement cannot be read @throws FileRefused */
  expand(row: number, [range = '', ...words]: readonly string[]): Iterable<string> | string {
    const [, from, to, by = '1'] = RANGE.exec(range) ?? []
    const [start, stop, step] = [Number(from), Number(to), Number(by)]
    if (!(start <= stop && step > 0) || words.length < 3)
      return 'it must be like $GENERATE 1-20/2 host-$ A 10.0.0.$'
    // Data of several words stands in quotes.
    const data = (words.at(-1) as string).replace(/^"(.*)"$/, (_, inner: string) =>
      inner.replaceAll('\\"', '"'),
    )
    const template = [...words.slice(0, -1), data].join(' ')
    for (const [all, modifiers] of template.matchAll(PLACEHOLDER)) {
      const offset = modifiers === undefined ? 0 : Number(MODIFIERS.exec(modifiers)?.[1])
      if (!(start + offset >= 0))
        return `its ${all.slice(0, 60)} must be {offset,width,base}, with a base of d, o, x, X, n or N, and give no number below 0`
    }
    const count = Math.floor((stop - start) / step) + 1
    this.#count += count
    this.#characters += count * filled(template, stop).length
    if (this.#count > GENERATED_RECORDS_MAX) throw tooMuch(row, `${GENERATED_RECORDS_MAX} records`)
    if (this.#characters > GENERATED_CHARACTERS_MAX)
      throw tooMuch(row, `${GENERATED_CHARACTERS_MAX / 2 ** 20} MiB`)
    return Array.from({ length: count }, (_, at) => filled(template, start + at * step))
  }
}

function tooMuch(row: number, limit: string): FileRefused {
  return new RowRefused('file-too-large', row, `: $GENERATE makes more than ${limit} in all.`)
}

function filled(template: string, number: number): string {
  return template.replace(PLACEHOLDER, (all, modifiers = '0') => {
    if (all === '$$') return '$'
    if (all.startsWith('\\')) return all
    const [, offset, width = '0', base = 'd'] = MODIFIERS.exec(modifiers) ?? []
    const digits = (number + Number(offset)).toString(RADIX[base] ?? 16)
    const text = /n/i.test(base)
      ? nibblesOf(digits, Number(width))
      : digits.padStart(Number(width), '0')
    return /[XN]/.test(base) ? text.toUpperCase() : text
  })
}

/** The lowest first, as in ip6.arpa. The width counts the dots too. */
function nibblesOf(digits: string, width: number): string {
  return [...digits].reverse().join('.').padEnd(width, '.0')
}
