// Words what an undo would do or has done, from the counts that the node gives for each kind of object.
import type { Api } from '../api/types'
import { type TextKey, t } from '../ui/i18n'

const effects = ['released', 'deleted', 'restored', 'reverted'] as const
type Effect = (typeof effects)[number]

export type Counts = Api.ActionUndone['counts']

const effectTexts = {
  released: { planned: 'undoReleases', done: 'undoReleased' },
  deleted: { planned: 'undoDeletes', done: 'undoDeleted' },
  restored: { planned: 'undoRestores', done: 'undoRestored' },
  reverted: { planned: 'undoReverts', done: 'undoReverted' },
} as const satisfies Record<Effect, Record<string, TextKey>>

const kindTexts: { readonly [kind: string]: TextKey } = {
  allocation: 'countAddresses',
  network: 'countNetworks',
  range: 'countRanges',
  reservation: 'countReservations',
  number: 'countNumbers',
  pool: 'countPools',
  'number-pool': 'countPools',
  vrf: 'countVrfs',
  zone: 'countZones',
  record: 'countRecords',
  site: 'countSites',
  grant: 'countGrants',
}

/** Returns the number of objects that the undo releases or deletes. */
export function lossCountOf({ released, deleted }: Counts): number {
  const counts = [...Object.values(released), ...Object.values(deleted)]
  return counts.reduce((sum, count) => sum + count, 0)
}

/** Returns one sentence for each effect, which adds up the counts of all the given requests. */
export function sentencesOf(counts: readonly Counts[], tense: 'planned' | 'done'): string[] {
  return effects.flatMap(effect => {
    const objects = listObjects(counts.map(each => each[effect]))
    return objects === '' ? [] : [t(effectTexts[effect][tense], { objects })]
  })
}

/** Returns a list such as "21 addresses and 1 network". */
function listObjects(counts: readonly Counts[Effect][]): string {
  const totals = new Map<TextKey, number>()
  for (const [kind, count] of counts.flatMap(each => Object.entries(each))) {
    const key = kindTexts[kind] ?? 'countObjects'
    if (count > 0) totals.set(key, (totals.get(key) ?? 0) + count)
  }
  const phrases = [...totals].map(([key, n]) => t(key, { n }))
  return new Intl.ListFormat(document.documentElement.lang).format(phrases)
}
