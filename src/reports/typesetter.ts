// Draws text, with per-character font fallback, line wrapping and truncation.
import type { Faces, Weight } from './faces.js'

type Run = { readonly face: string; readonly text: string }
export type Place = { readonly x: number; readonly baseline: number }
export type Style = { readonly size: number; readonly weight: Weight; readonly color: string }

const ELLIPSIS = '…'
/** Common characters beyond Latin-1 that the standard PDF fonts have (WinAnsiEncoding). */
const alsoLatin = new Set('–—‘’‚“”„†‡•…‰‹›€™ŒœŠšŽžŸƒˆ˜')
/** Preferred line break points. */
const breakAfter = new Set(' -/,;:._')
/** Break points count only past this fraction of the line. If there is none, the line breaks mid-word. */
const BREAK_FROM = 0.5
const REPLACEMENT = '?'

export class Typesetter {
  /** Counts the characters that no font covers, which are drawn as question marks. */
  lost = 0
  readonly #widths = new Map<string, number>()

  /** @param faces fallbacks for characters that the standard PDF fonts lack */
  constructor(
    readonly document: PDFKit.PDFDocument,
    readonly faces: Faces,
  ) {}

  width(text: string, { size, weight }: Style): number {
    let ems = 0
    for (const character of text) ems += this.#em(character, weight)
    return ems * size
  }

  /** Draws a single line, without wrapping. */
  draw(text: string, { x, baseline }: Place, style: Style): void {
    let at = x
    this.document.fillColor(style.color)
    for (const run of this.#runs(text, style.weight)) {
      // Set font and size for every run, because measuring a character changes both.
      this.document.font(run.face).fontSize(style.size)
      this.document.text(run.text, at, baseline, { lineBreak: false, baseline: 'alphabetic' })
      at += this.width(run.text, style)
    }
  }

  drawRight(text: string, { x, baseline }: Place, style: Style): void {
    this.draw(text, { x: x - this.width(text, style), baseline }, style)
  }

  /** Wraps the text to `width`. Text beyond `linesMax` lines is replaced with an ellipsis. */
  lines(text: string, style: Style, { width, linesMax }: { width: number; linesMax: number }) {
    const lines: string[] = []
    let rest = [...text.normalize('NFC').trim()]
    while (rest.length > 0) {
      const fitting = this.#fitting(rest, style, width)
      if (fitting === rest.length || lines.length + 1 < linesMax) {
        lines.push(rest.slice(0, fitting).join('').trimEnd())
        rest = rest.slice(fitting)
        continue
      }
      const kept = this.#cut(rest, style, width - this.width(ELLIPSIS, style))
      lines.push(rest.slice(0, kept).join('') + ELLIPSIS)
      break
    }
    return lines
  }

  /** How many characters go on the next line. */
  #fitting(characters: readonly string[], style: Style, width: number): number {
    const most = this.#cut(characters, style, width)
    if (most === characters.length) return most
    for (let at = most; at > most * BREAK_FROM; at--)
      if (breakAfter.has(characters[at - 1] ?? '')) return at
    return most
  }

  /** How many characters fit in `width`; at least one, so that wrapping terminates. */
  #cut(characters: readonly string[], { size, weight }: Style, width: number): number {
    let taken = 0
    for (let at = 0; at < characters.length; at++) {
      taken += this.#em(characters[at] ?? '', weight) * size
      if (taken > width) return Math.max(at, 1)
    }
    return characters.length
  }

  #runs(text: string, weight: Weight): Run[] {
    const runs: { face: string; text: string }[] = []
    for (const character of text) {
      const { face, shown } = this.#shown(character, weight)
      if (shown === REPLACEMENT && character !== REPLACEMENT) this.lost += 1
      const last = runs.at(-1)
      if (last?.face === face) last.text += shown
      else runs.push({ face, text: shown })
    }
    return runs
  }

  #shown(character: string, weight: Weight): { face: string; shown: string } {
    const latin = weight === 'bold' ? 'Helvetica-Bold' : 'Helvetica'
    const code = character.codePointAt(0) ?? 0
    if (code < 0x20 || (code >= 0x7f && code < 0xa0)) return { face: latin, shown: ' ' }
    if (code < 0x100 || alsoLatin.has(character)) return { face: latin, shown: character }
    const face = this.faces.nameOf(code, weight)
    return face === null ? { face: latin, shown: REPLACEMENT } : { face, shown: character }
  }

  /** The character's width in ems. */
  #em(character: string, weight: Weight): number {
    const key = weight === 'bold' ? `${character}b` : character
    const known = this.#widths.get(key)
    if (known !== undefined) return known
    const { face, shown } = this.#shown(character, weight)
    const width = this.document.font(face).fontSize(1).widthOfString(shown)
    this.#widths.set(key, width)
    return width
  }
}
