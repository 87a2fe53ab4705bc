// Bundled fonts for characters that the standard PDF fonts lack. They are split into files of a few hundred characters,
// and only the files needed are opened.
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'

/** The first covers Greek, Cyrillic and all of Latin; the second, Chinese and much of Japanese. */
const families = ['source-sans-3', 'noto-sans-sc'] as const

type FontFile = { readonly path: string; readonly ranges: readonly (readonly [number, number])[] }

let fontFiles: readonly FontFile[] | null = null

/** Font files that have the character, in order of preference. */
export function bundledFontsWith(code: number): readonly string[] {
  fontFiles ??= families.flatMap(fontFilesOf)
  const hasCharacter = ({ ranges }: FontFile) =>
    ranges.some(([first, last]) => first <= code && code <= last)
  return fontFiles.filter(hasCharacter).map(({ path }) => path)
}

function fontFilesOf(family: string): FontFile[] {
  const tablePath = createRequire(import.meta.url).resolve(
    `@fontsource-variable/${family}/unicode.json`,
  )
  const rangesBySubset: { readonly [subset: string]: string } = JSON.parse(
    readFileSync(tablePath, 'utf8'),
  )
  return Object.entries(rangesBySubset).map(([subset, ranges]) => ({
    path: join(
      dirname(tablePath),
      'files',
      `${family}-${subset.replace(/[[\]]/g, '')}-wght-normal.woff2`,
    ),
    ranges: ranges.split(',').map(readRange),
  }))
}

/** Parses a Unicode range such as `U+0370-0377` or `U+20AC`. */
function readRange(text: string): readonly [number, number] {
  const [first = '', last = first] = text.slice('U+'.length).split('-')
  return [Number.parseInt(first, 16), Number.parseInt(last, 16)]
}
