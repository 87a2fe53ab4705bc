// Picks the font for a non-Latin character: the configured font, then a bundled one, then a system font.
import type { Font } from 'fontkit'
import { findFont } from './fonts.js'
import { openFont } from './open-font.js'
import { bundledFontsWith } from './own-fonts.js'
import { openWebFont } from './web-font.js'

export type Weight = 'regular' | 'bold'
const weights = { regular: 400, bold: 700 } as const

export class Faces {
  /** Keyed by path and weight; null for an unreadable font. */
  readonly #opened = new Map<string, Font | null>()
  readonly #known = new Map<string, string | null>()

  /** @param tell called when a font file cannot be read */
  constructor(
    readonly document: PDFKit.PDFDocument,
    readonly configured: string | null,
    readonly tell: (why: string) => void,
  ) {}

  /** The font's registered name in the document, or null if no font has the character. */
  nameOf(code: number, weight: Weight): string | null {
    const key = `${code} ${weight}`
    const known = this.#known.get(key)
    if (known !== undefined) return known
    const name = this.#find(code, weight)
    this.#known.set(key, name)
    return name
  }

  #find(code: number, weight: Weight): string | null {
    const has = (name: string, open: () => Font) =>
      this.#open(name, open)?.hasGlyphForCodePoint(code) === true
    const { configured } = this
    if (configured !== null && has(configured, () => openFont(configured))) return configured
    for (const path of bundledFontsWith(code)) {
      const name = `${path} ${weight}`
      if (has(name, () => openWebFont(path, weights[weight]))) return name
    }
    const installed = findFont()
    return installed !== null && has(installed, () => openFont(installed)) ? installed : null
  }

  #open(name: string, open: () => Font): Font | null {
    const known = this.#opened.get(name)
    if (known !== undefined) return known
    let font: Font | null = null
    try {
      font = open()
      // PDFKit's types allow only a path or bytes, but it also accepts an open font.
      this.document.registerFont(name, font as unknown as Buffer)
    } catch (error) {
      this.tell(String(error))
    }
    this.#opened.set(name, font)
    return font
  }
}
