// Draws text, with per-character font fallback, line wrapping and truncation.
import type { FontSelector, Weight } from './font-selector.js'

/** Consecutive characters in the same font. */
type Run = { readonly face: string; readonly text: string }
export type Position = { readonly x: number; readonly baseline: number }
export type Style = { readonly size: number; readonly weight: Weight; readonly color: string }

const ELLIPSIS = '…'
/** Common characters beyond Latin-1 that the standard PDF fonts have (WinAnsiEncoding). */
const winAnsiExtras = new Set('–—‘’‚“”„†‡•…‰‹›€™ŒœŠšŽžŸƒˆ˜')
/** Preferred line break points. */
const breakAfter = new Set(' -/,;:._')
/** A break point is used only if the line is more than this full by then. Without one, the line breaks mid-word. */
const BREAK_FRACTION_MIN = 0.5
const REPLACEMENT = '?'

export class Typesetter {
  /** Counts the characters that no font covers, which are drawn as question marks. */
  missingGlyphs = 0
  readonly #widths = new Map<string, number>()

  /** @param faces fallbacks for characters that the standard PDF fonts lack */
  constructor(
    readonly document: PDFKit.PDFDocument,
    readonly faces: FontSelector,
  ) {}

  width(text: string, { size, weight }: Style): number {
    let ems = 0
    for (const character of text) ems += this.#widthInEms(character, weight)
    return ems * size
  }

  /** Draws a single line, without wrapping. */
  draw(text: string, { x, baseline }: Position, style: Style): void {
    let cursorX = x
    this.document.fillColor(style.color)
    for (const run of this.#runs(text, style.weight)) {
      // Set font and size for every run, because measuring a character changes both.
      this.document.font(run.face).fontSize(style.size)
      this.document.text(run.text, cursorX, baseline, { lineBreak: false, baseline: 'alphabetic' })
      cursorX += this.width(run.text, style)
    }
  }

  /** Draws a single line that ends at `x`. */
  drawRight(text: string, { x, baseline }: Position, style: Style): void {
    this.draw(text, { x: x - this.width(text, style), baseline }, style)
  }

  /** Wraps the text to `width`. Text beyond `linesMax` lines is replaced with an ellipsis. */
  wrapLines(text: string, style: Style, { width, linesMax }: { width: number; linesMax: number }) {
    const lines: string[] = []
    let remaining = [...text.normalize('NFC').trim()]
    while (remaining.length > 0) {
      const lineLength = this.#nextLineLength(remaining, style, width)
      if (lineLength === remaining.length || lines.length + 1 < linesMax) {
        lines.push(remaining.slice(0, lineLength).join('').trimEnd())
        remaining = remaining.slice(lineLength)
        continue
      }
      const kept = this.#countFitting(remaining, style, width - this.width(ELLIPSIS, style))
      lines.push(remaining.slice(0, kept).join('') + ELLIPSIS)
      break
    }
    return lines
  }

  /** How many characters go on the next line. */
  #nextLineLength(characters: readonly string[], style: Style, width: number): number {
    const fittingCount = this.#countFitting(characters, style, width)
    if (fittingCount === characters.length) return fittingCount
    for (let index = fittingCount; index > fittingCount * BREAK_FRACTION_MIN; index--)
      if (breakAfter.has(characters[index - 1] ?? '')) return index
    return fittingCount
  }

  /** How many characters fit in `width`; at least one, so that wrapping terminates. */
  #countFitting(characters: readonly string[], { size, weight }: Style, width: number): number {
    let usedWidth = 0
    for (let index = 0; index < characters.length; index++) {
      usedWidth += this.#widthInEms(characters[index] ?? '', weight) * size
      if (usedWidth > width) return Math.max(index, 1)
    }
    return characters.length
  }

  #runs(text: string, weight: Weight): Run[] {
    const runs: { face: string; text: string }[] = []
    for (const character of text) {
      const { face, glyph } = this.#glyphFor(character, weight)
      if (glyph === REPLACEMENT && character !== REPLACEMENT) this.missingGlyphs += 1
      const last = runs.at(-1)
      if (last?.face === face) last.text += glyph
      else runs.push({ face, text: glyph })
    }
    return runs
  }

  #glyphFor(character: string, weight: Weight): { face: string; glyph: string } {
    const latin = weight === 'bold' ? 'Helvetica-Bold' : 'Helvetica'
    const code = character.codePointAt(0) ?? 0
    // Control characters become spaces.
    if (code < 0x20 || (code >= 0x7f && code < 0xa0)) return { face: latin, glyph: ' ' }
    if (code < 0x100 || winAnsiExtras.has(character)) return { face: latin, glyph: character }
    const face = this.faces.fontNameFor(code, weight)
    return face === null ? { face: latin, glyph: REPLACEMENT } : { face, glyph: character }
  }

  /** The character's width in ems. */
  #widthInEms(character: string, weight: Weight): number {
    const key = weight === 'bold' ? `${character}b` : character
    const cached = this.#widths.get(key)
    if (cached !== undefined) return cached
    const { face, glyph } = this.#glyphFor(character, weight)
    const width = this.document.font(face).fontSize(1).widthOfString(glyph)
    this.#widths.set(key, width)
    return width
  }
}
