// The forms in which rules compare tags. Nodes may run on different versions of Unicode and must still decide alike, so
// only the characters that all versions know are folded.

import { foldCase } from '../../../lib/index.js'
import { DISTINCT_LABELS_VERSION } from '../../declarations/command-versions.js'

/** Latin, Greek, Cyrillic, punctuation, kana, Han and Hangul. */
const SETTLED =
  /[ -\u0377\u0384-\u052f\u1e00-\u1eff\u2000-\u205f\u3000-\u30ff\u4e00-\u9fa5\uac00-\ud7a3]+/g
const ASCII = /^[ -~]*$/
const PLAIN_SLUG = /^[a-z\d]+(?:-[a-z\d]+)*$/

/** Ledger rules depend on this table, so a change to it needs a new command version. */
const SYMBOL_WORDS: Readonly<Record<string, string>> = {
  '#': 'sharp',
  '+': 'plus',
  '-': 'minus',
  '*': 'star',
  '@': 'at',
  '%': 'percent',
  '<': 'less',
  '>': 'greater',
  $: 'dollar',
  '£': 'pound',
  '¥': 'yen',
}
/** The `#` in `Lab #1` is only punctuation, and a hyphen is a symbol only as the sign of a number, as in `Floor -1`. */
const SYMBOL = /[+*@%<>$\u00a3\u00a5]|#(?! ?\d)|(?<=^| )-(?=\d)/g

export const labelKeys = ['tenant', 'site', 'role'] as const
export type LabelKey = (typeof labelKeys)[number]

/** With `é` as one character, however it was typed. */
export function composed(tag: string): string {
  return ASCII.test(tag) ? tag : tag.replace(SETTLED, run => run.normalize('NFC'))
}

/** Writes the symbols that tell names apart as words, so that `C#` becomes `C sharp`. */
export function withSpelledSymbols(text: string): string {
  return text.replace(SYMBOL, symbol => ` ${SYMBOL_WORDS[symbol]} `)
}

/**
 * Equal for the spellings of one label: `Berlin Mitte` is `berlin-mitte`, and `C++` is `c-plus-plus`. Unlike `slugOf`,
 * it keeps emoji and the vowel and tone marks of other scripts. A name that has only punctuation is its own form.
 */
export function labelForm(text: string): string {
  if (PLAIN_SLUG.test(text)) return text
  return formWithoutSymbols(withSpelledSymbols(text)) || text
}

/** The form in which the rules of this command version compare labels. */
export function labelFormAt(version: number): (text: string) => string {
  return version < DISTINCT_LABELS_VERSION ? formWithoutSymbols : labelForm
}

/** Like `labelForm`, but symbols count as punctuation, so `C#` and `C++` are both `c`. */
export function formWithoutSymbols(text: string): string {
  if (PLAIN_SLUG.test(text)) return text
  return text
    .replace(SETTLED, run => foldCase(run).replace(/[^\p{L}\p{N}_]+/gu, '-'))
    .replace(/^-|-$/g, '')
}

/** The slug of a tenant, site or role. Labels that are told apart have different slugs. */
export function labelSlugOf(text: string): string {
  return labelForm(text) || '-'
}
