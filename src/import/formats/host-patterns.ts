// Ansible's ranges of hosts, such as `10.0.0.[1:20]`, `web-[01:20:2]` and `db-[a:f]`.
import { GENERATED_CHARACTERS_MAX, GENERATED_RECORDS_MAX } from '../limits.js'
import { tooLarge } from '../refusal.js'

export const HOST_RANGE = /\[(?:(\d{0,10}):(\d{1,10})|([a-z]):([a-z]))(?::(\d{1,10}))?\]/i
const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'
/** A longer pattern cannot stand for a host name. */
const PATTERN_CHARACTERS_MAX = 1000

type HostRange = { readonly count: number; readonly textAt: (index: number) => string }

/** Counts the hosts that all patterns of a file stand for. */
export class HostPatterns {
  #count = 0
  #characters = 0

  /** @returns only the text itself if it has no range, or one that Ansible refuses @throws FileRefused */
  expand(pattern: string): string[] {
    if (!HOST_RANGE.test(pattern) || pattern.length > PATTERN_CHARACTERS_MAX) return [pattern]
    let names = ['']
    let rest = pattern
    for (let match = HOST_RANGE.exec(rest); match !== null; match = HOST_RANGE.exec(rest)) {
      const range = rangeOf(match)
      if (range === null) return [pattern]
      this.#requireRoom(names.length * range.count, pattern)
      const lead = rest.slice(0, match.index)
      names = names.flatMap(name =>
        Array.from({ length: range.count }, (_, index) => name + lead + range.textAt(index)),
      )
      rest = rest.slice(match.index + match[0].length)
    }
    this.#count += names.length
    this.#characters += names.length * pattern.length
    return names.map(name => withoutPadding(name + rest))
  }

  #requireRoom(count: number, pattern: string): void {
    if (this.#count + count > GENERATED_RECORDS_MAX)
      throw tooLarge(`has ranges that stand for more than ${GENERATED_RECORDS_MAX} hosts`)
    if (this.#characters + count * pattern.length > GENERATED_CHARACTERS_MAX)
      throw tooLarge('has ranges that stand for too much text')
  }
}

/** Turns `10.0.0.08` into `10.0.0.8`. An octet such as `010` stays, because some programs read it as octal. */
function withoutPadding(host: string): string {
  const isAddress = /^\d+(?:\.\d+){3}(?::\d+)?$/.test(host)
  // `readAddress` accepts an address whose octets all have three digits.
  const isFullyPadded = /^\d{3}(?:\.\d{3}){3}/.test(host)
  return isAddress && !isFullyPadded ? host.replace(/\b0+(?=\d\b)/g, '') : host
}

function rangeOf(match: RegExpExecArray): HostRange | null {
  const [, from = '', to = '', fromLetter, toLetter = '', by = '1'] = match
  const isOfLetters = fromLetter !== undefined
  const start = isOfLetters ? LETTERS.indexOf(fromLetter) : Number(from)
  const stop = isOfLetters ? LETTERS.indexOf(toLetter) : Number(to)
  const step = Number(by)
  // A leading zero fixes the number of digits, which both ends must then have.
  const width = /^0\d/.test(from) ? from.length : 0
  if (start > stop || step === 0 || (width > 0 && to.length !== width)) return null
  return {
    count: Math.floor((stop - start) / step) + 1,
    textAt(index) {
      const value = start + index * step
      return isOfLetters ? LETTERS.charAt(value) : String(value).padStart(width, '0')
    },
  }
}
