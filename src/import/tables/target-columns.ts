// Recognizes the headers of the columns that hold the route targets (RTs) of VRFs.

/** `routeTargets` are both imported and exported. */
export const targetMeanings = ['importTargets', 'exportTargets', 'routeTargets'] as const
export type TargetMeaning = (typeof targetMeanings)[number]

const IMPORT = /import(?:ed|s)?|\b(?:imp|in)\b/
const EXPORT = /export(?:ed|s)?|\b(?:exp|out)\b/
const FILLER = /\b(?:both|and|bgp|vrf|s)\b|[\s\d]/g
const TARGETS = /^(?:rt|routetarget|target)s?$/

export function isTargetMeaning(use: string | null): use is TargetMeaning {
  return targetMeanings.includes(use as TargetMeaning)
}

/** Unlike in other headers, text in parentheses counts, because "RT (import)" is not "RT". */
export function targetMeaningOf(header: string): TargetMeaning | null {
  if (!/rt|target/i.test(header)) return null
  const words = wordsOf(header)
  const subject = subjectOf(words)
  if (!TARGETS.test(subject)) return null
  const direction = directionIn(header)
  // On its own, "Target" may be anything, such as the target of a CNAME record.
  const isVague = direction === null && subject.startsWith('target') && !words.includes('vrf')
  return isVague ? null : (direction ?? 'routeTargets')
}

/** For a header such as "Import", which says nothing but a direction. */
export function bareDirectionOf(header: string): TargetMeaning | null {
  return subjectOf(wordsOf(header)) === '' ? directionIn(header) : null
}

/** @returns null if the text names no direction */
export function directionIn(text: string): TargetMeaning | null {
  const words = wordsOf(text)
  if (!IMPORT.test(words)) return EXPORT.test(words) ? 'exportTargets' : null
  return EXPORT.test(words) ? 'routeTargets' : 'importTargets'
}

function wordsOf(text: string): string {
  return text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\d]+/gu, ' ')
}

function subjectOf(words: string): string {
  return words.replace(IMPORT, ' ').replace(EXPORT, ' ').replace(FILLER, '')
}
