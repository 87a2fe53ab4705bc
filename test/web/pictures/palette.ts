// Rewrites a screenshot as a PNG of 256 colours, which is about a third of the size.
import { deflateSync } from 'node:zlib'
import { crc32 } from '@node-rs/crc32'
import type { Page } from 'playwright-core'

const COLOURS_MAX = 256
const SIGNATURE_BYTES = 8
const [WIDTH_AT, HEIGHT_AT] = [16, 20]
/** Eight bits for each pixel, indexed colour, and the default compression, filtering and interlacing. */
const FORMAT = [8, 3, 0, 0, 0]

/** @param blankPage decodes the screenshot */
export async function withPalette(blankPage: Page, png: Buffer): Promise<Buffer> {
  const width = png.readUInt32BE(WIDTH_AT)
  const height = png.readUInt32BE(HEIGHT_AT)
  const rgba = await decode(blankPage, png)
  const pixels = Array.from({ length: width * height }, (_, at) => rgba.readUIntBE(4 * at, 3))
  const { palette, indexes } = choosePalette(pixels)
  // Each row begins with a zero byte, which means that it is not filtered.
  const rows = Buffer.alloc((width + 1) * height)
  for (const [at, colour] of pixels.entries())
    rows[at + Math.floor(at / width) + 1] = indexes.get(colour) ?? 0
  return Buffer.concat([
    png.subarray(0, SIGNATURE_BYTES),
    chunk('IHDR', Buffer.concat([uint32(width), uint32(height), Buffer.from(FORMAT)])),
    chunk('PLTE', Buffer.from(palette.flatMap(channelsOf))),
    chunk('IDAT', deflateSync(rows, { level: 9 })),
    chunk('IEND', Buffer.alloc(0)),
  ])
}

async function decode(page: Page, png: Buffer): Promise<Buffer> {
  const base64 = await page.evaluate<string>(`(async () => {
    const image = new Image()
    image.src = 'data:image/png;base64,${png.toString('base64')}'
    await image.decode()
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d')
    context.drawImage(image, 0, 0)
    const { data } = context.getImageData(0, 0, image.width, image.height)
    const reader = new FileReader()
    reader.readAsDataURL(new Blob([data]))
    await new Promise(resolve => { reader.onload = resolve })
    return reader.result.split(',')[1]
  })()`)
  return Buffer.from(base64, 'base64')
}

/** Keeps adding the colour whose pixels are worst served so far, which keeps both backgrounds and small marks exact. */
function choosePalette(pixels: readonly number[]): {
  palette: number[]
  indexes: Map<number, number>
} {
  const counts = new Map<number, number>()
  for (const colour of pixels) counts.set(colour, (counts.get(colour) ?? 0) + 1)
  const colours = Array.from(counts, ([colour, count]) => ({ colour, count, error: 1e6, index: 0 }))
  const palette: number[] = []
  while (palette.length < Math.min(COLOURS_MAX, colours.length)) {
    const worst = colours.reduce((a, b) => (b.count * b.error > a.count * a.error ? b : a))
    for (const each of colours) {
      const error = squaredDistance(each.colour, worst.colour)
      if (error < each.error) Object.assign(each, { error, index: palette.length })
    }
    palette.push(worst.colour)
  }
  return { palette, indexes: new Map(colours.map(({ colour, index }) => [colour, index])) }
}

const channelsOf = (colour: number): number[] => [colour >> 16, (colour >> 8) & 255, colour & 255]

function squaredDistance(a: number, b: number): number {
  const others = channelsOf(b)
  return channelsOf(a).reduce((sum, value, at) => sum + (value - (others[at] ?? 0)) ** 2, 0)
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32BE(value)
  return bytes
}

function chunk(type: string, data: Buffer): Buffer {
  const body = Buffer.concat([Buffer.from(type), data])
  return Buffer.concat([uint32(data.length), body, uint32(crc32(body))])
}
