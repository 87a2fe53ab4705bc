// What differs between two runs of one build, or between any two releases. Nothing else is kept from the comparison.
import { type EntryKind, fieldsByEntryKind, STAMP_COLUMN } from '../../src/export/entry.js'
import type { Row } from './output.js'

/** These fields, columns and headers only have to stay, with their type. */
const VARYING_FIELDS = [
  // A revision is a place in the log, where a node's own entries land by the clock. The others are made of it.
  /(\b|_)(revision|serial|etag|term)$|(match|commit|applied|last)_index$/,
  /ipam (backup|check) .* \| out\.[\w.]*(index|appliedIndex)$/,
  /(audit-logs|changes|history|dashboard).* \| body\.(data|results|recent_activities)\.\d+\.id$/,
  /\/api\/core\/object-changes\/.* \| body\.id$/,
  /\bmain_change\.id$/,
  /\/api\/v1\/(actions|audit|changes|\S*history)\b.* \| headers\.ipam-next-cursor$/,
  // When a backup was made, and where it was unpacked to be checked.
  /out\.header\.timeMs$|out\.state\.databasePath$/,
  // The machine's figures.
  /(uptime|response_time(_ms)?|memory_usage|cpu_usage|disk_\w+_bytes|disk_slow|fsync_ms|log_wait_ms)$/,
  // The build, and the sizes of its files.
  /(\b|_)(version|commit|commandVersion|program|bytes(Before|After)?|stateBytes|headerBytes)$/,
  /ipam version .*\| out\.(rows\.0\.)?server$/,
]

const VARYING_TEXTS: readonly (readonly [RegExp, string])[] = [
  [/\b(127\.0\.0\.1|localhost):\d+/g, 'SERVER'],
  [/\/[\w/.-]*ipam-programs-\w+/g, 'DIRECTORY'],
  [/\bipam_\w{49}\b|\beyJ[\w-]+\.[\w-]+\.[\w-]+/g, 'TOKEN'],
  [/\bipam_\w{4}\b/g, 'HINT'],
  [/\bwhsec_[\w+/=-]+|^[\w+/]{43}=$/g, 'SECRET'],
  // The first digits of these are the thing's id, and the last come from the cluster's random one.
  [/(0000[\da-f]{4}-[\da-f]{4}-8[\da-f]{3})-[\da-f]{4}-[\da-f]{12}\b/g, '$1'],
  [/(\b|(?<=_))[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b/g, 'UUID'],
  [/\b[\da-z]{26}\b/g, 'SHARE'],
  [/\b[\da-f]{64}\b|-[\da-f]{54}-[\da-f]{5}\b|^[\da-f]{5}-[\da-f]{5}$/g, 'HASH'],
  [/(?<=actions\/|changes\/|audit-logs\/)\d+/g, 'REVISION'],
  // The cursor of a history list contains a revision.
  [/(?<=\/api\/v1\/(actions|audit|changes|\S*history)\?\S*cursor=)[\w-]+/g, 'CURSOR'],
  [/(?<=\/object-changes\/\?\S*after=)[\w-]+/g, 'CURSOR'],
  // In a line of `ipam watch -o csv`.
  [/(?<=^"[^"]+Z",")\d+(?=",)/g, 'REVISION'],
  // The id of an import.
  [/(?<![\w-])[\da-f]{12}(?![\w-])/g, 'IMPORT'],
  [/\b(revision( is)?|change was found at) \d+/gi, 'REVISION'],
]

const TIME = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)?/g
/** Longer than the judge takes, and shorter than the hour by which a wrong expiry would differ. */
const SAME_TIME_MS = 50 * 60_000
/** In an export stamp, each digest follows the letter at the position of its field. */
const FIELD_LETTERS = 'abcdefghijklmnopqrstuvwxyz'

export function isVarying(path: string): boolean {
  return VARYING_FIELDS.some(field => field.test(path))
}

export function masked(text: string): string {
  return VARYING_TEXTS.reduce((rest, [pattern, mask]) => rest.replace(pattern, mask), text)
}

/**
 * An export stamp is `ORIGIN-ID-DIGESTS`. The origin comes from the cluster's random id, and the digest of `expires_at`
 * from the clock. The rest must stay, or an import would take the cells of an older export for edits.
 */
export function withMaskedStamp(row: Row): Row {
  const stamp = row[STAMP_COLUMN]
  if (typeof stamp !== 'string') return row
  const fields: readonly string[] = fieldsByEntryKind[row.entry as EntryKind] ?? []
  const expiryLetter = FIELD_LETTERS[fields.indexOf('expires_at')]
  const maskedStamp = stamp
    .replace(/^\w{5}-/, 'ORIGIN-')
    .replace(/(?<=^ORIGIN-\d+-\w*)\w{6}/g, digest =>
      digest[0] === expiryLetter ? `${expiryLetter}CLOCK` : digest,
    )
  return { ...row, [STAMP_COLUMN]: maskedStamp }
}

/** Times must have the same notation, and be close. */
export function isSameText(old: string, now: string): boolean {
  if (old === now) return true
  if (withoutTimes(masked(old)) !== withoutTimes(masked(now))) return false
  const timesNow = timesIn(now)
  return timesIn(old).every((ms, at) => Math.abs(ms - Number(timesNow[at])) < SAME_TIME_MS)
}

function withoutTimes(text: string): string {
  return text.replace(TIME, time => time.replace(/\d/g, '0'))
}

function timesIn(text: string): number[] {
  return (text.match(TIME) ?? []).map(time => Date.parse(time))
}
