// Opens a font file with fontkit, which only the PDF worker loads.
import { type Font, type FontCollection, openSync } from 'fontkit'

/** From a collection, picks the Simplified Chinese face or else the first. @throws if the file is not a font */
export function openFont(path: string): Font {
  const opened: Font | FontCollection = openSync(path)
  if (opened.type !== 'TTC' && opened.type !== 'DFont') return opened as Font
  const faces = (opened as FontCollection).fonts
  // Simplified Chinese faces have names like NotoSansCJKsc-Regular or HiraginoSansGB-W3.
  const chinese = faces.find(({ postscriptName }) => /sc-|GB/.test(postscriptName ?? ''))
  const face = chinese ?? faces[0]
  if (face === undefined) throw new Error(`${path} holds no font.`)
  return face
}
