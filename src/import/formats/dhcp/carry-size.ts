// Lists the options that a small reply has no room for: those of an ordinary client, or of one that a rule matches.
import { isDeepStrictEqual } from 'node:util'
import { unfitCodes } from '../../../ledger/index.js'
import { compressedNameBytesOf, type RawOption, TIMER_OPTIONS } from '../../../lib/index.js'
import { clause } from '../../clauses/clause.js'
import type { Fields } from '../../rows.js'
import type { Lose } from './losses.js'
import { hexOf, namesIn } from './option-values.js'
import type { Setting, Source } from './settings.js'

type Place = {
  readonly source: Source
  readonly lose: Lose
  readonly granted?: ReadonlySet<Setting>
}

export const BOOT_FILE = /^dhcp_boot_(?!server)/
const MASK: RawOption = { code: 1, hex: 'ffffff00' }
const SEARCH = 119

/** @param sent the options of an ordinary client @param fields its scope's or host's */
export function loseUnfit(
  sent: readonly Setting[],
  fields: Fields,
  { source, lose, granted = new Set() }: Place,
): void {
  const hasBootFile = Object.keys(fields).some(name => BOOT_FILE.test(name))
  const loseAll = (where: Source, all: readonly Setting[]): void =>
    lose(where, { effect: clause('row-loss-size'), parts: all.flatMap(one => one.parts) }, 'some')
  if (!fit(sent, hasBootFile)) {
    loseAll(source, sent)
    return
  }
  for (const own of byCondition(granted)) {
    const all = [...new Map([...sent, ...own].map(one => [one.key, one])).values()]
    const hasFile = hasBootFile || own.some(({ key }) => key === 'file')
    if (!fit(all, hasFile)) loseAll(own[0]?.source ?? source, all)
  }
}

function byCondition(settings: ReadonlySet<Setting>): Setting[][] {
  const groups: Setting[][] = []
  for (const one of settings) {
    const group = groups.find(([first]) => isDeepStrictEqual(first?.when, one.when))
    if (group === undefined) groups.push([one])
    else group.push(one)
  }
  return groups
}

function fit(settings: readonly Setting[], hasBootFile: boolean): boolean {
  const options = settings.flatMap(({ key, value }): RawOption[] => {
    if (typeof key !== 'number' || value === null || TIMER_OPTIONS.includes(key)) return []
    const hex = key === SEARCH ? hexOf(compressedNameBytesOf(namesIn(value))) : value
    return [{ code: key, hex }]
  })
  return unfitCodes([MASK, ...options], hasBootFile).length === 0
}
