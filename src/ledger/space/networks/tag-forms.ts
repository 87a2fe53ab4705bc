// The forms in which rules compare tags. Nodes may run on different versions of Unicode and must still decide alike, so
// only the characters that all versions know are folded.
import { foldCase } from '../../../lib/index.js'

/** Latin, Greek, Cyrillic, punctuation, kana, Han and Hangul. */
const SETTLED =
  /[ -\u0377\u0384-\u052f\u1e00-\u1eff\u2000-\u205f\u3000-\u30ff\u4e00-\u9fa5\uac00-\ud7a3]+/g
const ASCII = /^[ -~]*$/
const PLAIN_SLUG = /^[a-z\d]+(?:-[a-z\d]+)*$/

export const labelKeys = ['tenant', 'site', 'role'] as const
export type LabelKey = (typeof labelKeys)[number]

/** With `é` as one character, however it was typed. */
export function composed(tag: string): string {
  return ASCII.test(tag) ? tag : tag.replace(SETTLED, run => run.normalize('NFC'))
}

/** `Berlin Mitte` is `berlin-mitte`. Unlike `slugOf`, it keeps emoji and the vowel and tone marks of other scripts. */
export function labelForm(text: string): string {
  if (PLAIN_SLUG.test(text)) return text
  return text
    .replace(SETTLED, run => foldCase(run).replace(/[^\p{L}\p{N}_]+/gu, '-'))
    .replace(/^-|-$/g, '')
}

/** The slug of a tenant, site or role. Labels that are told apart have different slugs. */
export function labelSlugOf(text: string): string {
  return labelForm(text) || '-'
}
