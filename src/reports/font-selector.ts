// Picks the font for a non-Latin character: the configured font, then a bundled one, then a system font.
import type { Font } from 'fontkit'
import { bundledFontsWith } from './bundled-fonts.js'
import { findFont } from './fonts.js'
import { openFont } from './open-font.js'
import { openWebFont } from './web-font.js'

export type Weight = 'regular' | 'bold'
const weights = { regular: 400, bold: 700 } as const

export class FontSelector {
  /** Keyed by path and weight; null for an unreadable font. */
  readonly #opened = new Map<string, Font | null>()
  readonly #nameByCharacter = new Map<string, string | null>()

  /** @param onFontError called when a font file cannot be read */
  constructor(
    readonly document: PDFKit.PDFDocument,
    /** The path of the configured font file, if any. */
    readonly configured: string | null,
    readonly onFontError: (reason: string) => void,
  ) {}

  /** The font's registered name in the document, or null if no font has the character. */
  fontNameFor(codePoint: number, weight: Weight): string | null {
    const key = `${codePoint} ${weight}`
    const cached = this.#nameByCharacter.get(key)
    if (cached !== undefined) return cached
    const name = this.#find(codePoint, weight)
    this.#nameByCharacter.set(key, name)
    return name
  }

  #find(codePoint: number, weight: Weight): string | null {
    const hasGlyph = (name: string, open: () => Font) =>
      this.#open(name, open)?.hasGlyphForCodePoint(codePoint) === true
    const { configured } = this
    if (configured !== null && hasGlyph(configured, () => openFont(configured))) return configured
    for (const path of bundledFontsWith(codePoint)) {
      const name = `${path} ${weight}`
      if (hasGlyph(name, () => openWebFont(path, weights[weight]))) return name
    }
    const installed = findFont()
    return installed !== null && hasGlyph(installed, () => openFont(installed)) ? installed : null
  }

  #open(name: string, open: () => Font): Font | null {
    const cached = this.#opened.get(name)
    if (cached !== undefined) return cached
    let font: Font | null = null
    try {
      font = open()
      // PDFKit's types allow only a path or bytes, but it also accepts an open font.
      this.document.registerFont(name, font as unknown as Buffer)
    } catch (error) {
      this.onFontError(String(error))
    }
    this.#opened.set(name, font)
    return font
  }
}
