// Patches fontkit so that a subset of a variable web font (WOFF2) can be embedded in a PDF. Unpatched, fontkit reads
// such a font's outlines but cannot write them, so no report with a Chinese, Greek or Cyrillic letter could be made.
// test/reports/web-font.test.ts fails when fontkit's internals change, or when the patch is no longer needed.
import { type Font, openSync } from 'fontkit'

type Command = { readonly command: string; readonly args: readonly number[] }
type Glyph = {
  readonly path: { readonly commands: readonly Command[] }
  readonly advanceWidth: number
  _getMetrics(): { readonly leftBearing: number }
}
/**
 * fontkit's internal state while it encodes a subset. `glyf`, `loca` and `hmtx` are TrueType's tables of outlines, of
 * their offsets, and of horizontal metrics.
 */
type Subset = {
  readonly font: { getGlyph(id: number): Glyph }
  readonly glyf: Uint8Array[]
  readonly loca: { offsets: number[]; version: number }
  readonly hmtx: { readonly metrics: { advance: number; bearing: number }[] }
  offset: number
  _addGlyph(id: number): number
}
/** fontkit's internal representation of decoded outlines. */
type OutlinePoint = { x: number; y: number; copy(): OutlinePoint }
type Outline = {
  readonly points?: readonly OutlinePoint[]
  readonly components?: readonly { dx: number; dy: number }[]
}
type VariableFont = Omit<Font, 'createSubset'> & {
  variationCoords: readonly number[]
  createSubset: () => Subset
  readonly _transformedGlyphs: readonly Outline[]
  readonly _variationProcessor: {
    transformPoints(glyph: number, points: readonly OutlinePoint[]): void
  }
}

/** @param weight 400 is regular, 700 bold @throws if the file is not a font */
export function openWebFont(path: string, weight: number): Font {
  const font = openSync(path) as unknown as VariableFont
  // fontkit fails if a weight is set while it decodes the outlines.
  Object.defineProperty(font, '_variationProcessor', { value: null, configurable: true })
  // Look up every character first; a glyph first loaded as part of a composite glyph would lack its code points.
  for (const code of font.characterSet) font.glyphForCodePoint(code)
  // Makes fontkit decode the outlines now.
  font.getGlyph(0)
  Reflect.deleteProperty(font, '_variationProcessor')
  setWeight(font, weight)
  // PDFKit treats fonts with the same name as the same font.
  Object.defineProperty(font, 'postscriptName', { value: `${font.postscriptName}-${weight}` })
  const createSubset = font.createSubset.bind(font)
  font.createSubset = () => Object.assign(createSubset(), { _addGlyph: addGlyph })
  return font as unknown as Font
}

/** Applies the weight to all outlines. For WOFF2, fontkit leaves them at the thinnest weight. */
function setWeight(font: VariableFont, weight: number): void {
  font.variationCoords = [weight]
  const outlines = font._transformedGlyphs
  const [point] = outlines.flatMap(({ points }) => points ?? [])
  if (point === undefined) return
  const pointAt = (x: number, y: number) => Object.assign(point.copy(), { x, y, endContour: true })
  for (const [id, { points, components }] of outlines.entries()) {
    const moved = points ?? components?.map(({ dx, dy }) => pointAt(dx, dy)) ?? []
    // TrueType's four phantom points, which represent the side bearings.
    const phantomPoints = Array.from({ length: 4 }, () => pointAt(0, 0))
    font._variationProcessor.transformPoints(id, [...moved, ...phantomPoints])
    components?.forEach((component, n) => {
      Object.assign(component, { dx: moved[n]?.x, dy: moved[n]?.y })
    })
  }
}

function addGlyph(this: Subset, id: number): number {
  const glyph = this.font.getGlyph(id)
  const outline = encodeOutline(glyph.path.commands)
  this.glyf.push(outline)
  // Use 32-bit offsets; a hundred Chinese characters would overflow 16-bit ones.
  this.loca.version = 1
  this.loca.offsets.push(this.offset)
  this.hmtx.metrics.push({
    advance: Math.round(glyph.advanceWidth),
    bearing: Math.round(glyph._getMetrics().leftBearing),
  })
  this.offset += outline.length
  return this.glyf.length - 1
}

type Point = { readonly x: number; readonly y: number; readonly isOnCurve: boolean }

const HEADER_BYTES = 10
const POINT_BYTES = 5
const ON_CURVE = 1

/** Encodes a simple glyph for TrueType's `glyf` table, with two bytes per coordinate. */
function encodeOutline(commands: readonly Command[]): Uint8Array {
  const contours = contoursOf(commands)
  const points = contours.flat()
  if (points.length === 0) return new Uint8Array(0)
  const size = HEADER_BYTES + contours.length * 2 + 2 + points.length * POINT_BYTES
  const bytes = Buffer.alloc(Math.ceil(size / 4) * 4)
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)]
  let offset = 0
  const write = (value: number) => {
    offset = bytes.writeInt16BE(value, offset)
  }
  for (const value of [contours.length, Math.min(...xs), Math.min(...ys)]) write(value)
  for (const value of [Math.max(...xs), Math.max(...ys)]) write(value)
  let lastPointIndex = -1
  for (const contour of contours) {
    lastPointIndex += contour.length
    write(lastPointIndex)
  }
  // The length of the hinting instructions: there are none.
  write(0)
  for (const { isOnCurve } of points) offset = bytes.writeUInt8(isOnCurve ? ON_CURVE : 0, offset)
  // Coordinates are stored as deltas.
  for (const values of [xs, ys])
    for (const [n, value] of values.entries()) write(value - (values[n - 1] ?? 0))
  return bytes
}

function contoursOf(commands: readonly Command[]): readonly (readonly Point[])[] {
  const contours: Point[][] = []
  for (const { command, args } of commands) {
    if (command === 'moveTo') contours.push([])
    const contour = contours.at(-1)
    for (let n = 0; n + 1 < args.length; n += 2) {
      const [x, y] = [Math.round(args[n] ?? 0), Math.round(args[n + 1] ?? 0)]
      // Only a segment's last point is on the curve; the others are control points.
      contour?.push({ x, y, isOnCurve: n + 2 === args.length })
    }
  }
  return contours.map(withoutClosingPoint).filter(({ length }) => length > 0)
}

/** Drops a last point that repeats the first, as contours are closed implicitly. */
function withoutClosingPoint(contour: Point[]): Point[] {
  const [first, last] = [contour[0], contour.at(-1)]
  const repeatsFirst =
    contour.length > 1 && last?.isOnCurve === true && last.x === first?.x && last.y === first.y
  return repeatsFirst ? contour.slice(0, -1) : contour
}
