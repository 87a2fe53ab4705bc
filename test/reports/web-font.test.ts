// web-font.ts reaches into fontkit. These tests fail when an update of fontkit breaks the patch, or makes it needless.
import { create, type Font, openSync } from 'fontkit'
import { bundledFontsWith } from '../../src/reports/bundled-fonts.js'
import { openWebFont } from '../../src/reports/web-font.js'
import { t } from '../support/tap.js'

const fileWith = (letter: string) => bundledFontsWith(letter.charCodeAt(0))[0] ?? ''
const glyphOf = (font: Font, letter: string) => font.glyphForCodePoint(letter.charCodeAt(0))

/** The letter as a PDF reader gets it: written into a subset, and read from there. */
function embedded(font: Font, letter: string) {
  const subset = font.createSubset()
  subset.includeGlyph(glyphOf(font, letter))
  // Glyph 0 of every font stands for missing letters.
  return (create(Buffer.from(subset.encode())) as Font).getGlyph(1)
}

// ё is put together from two other glyphs.
for (const letter of ['网', 'λ', 'ё']) {
  t.test(`${letter} keeps its outline and its weight when it is embedded`, async t => {
    const outlines = [200, 400, 700].map(weight => {
      const font = openWebFont(fileWith(letter), weight)
      const [before, after] = [glyphOf(font, letter), embedded(font, letter)]
      t.equal(after.path.commands.length, before.path.commands.length)
      for (const side of ['minX', 'minY', 'maxX', 'maxY'] as const)
        t.ok(Math.abs(after.path.cbox[side] - before.path.cbox[side]) <= 1, `${side} at ${weight}`)
      t.equal(after.advanceWidth, Math.round(before.advanceWidth))
      return after.path.toSVG()
    })
    t.equal(new Set(outlines).size, 3, 'each weight has its own outline')
  })
}

t.test('fontkit alone still cannot embed a web font', async t => {
  const font = openSync(fileWith('网')) as Font
  t.ok(glyphOf(font, '网').path.commands.length > 0, 'it reads the outline')
  t.throws(() => embedded(font, '网').path)
})
