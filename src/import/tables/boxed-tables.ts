// Reads tables that are drawn with bars and rules, as in Markdown or a terminal, and the prose between them.
import { readAligned } from './aligned.js'
import { isAddress } from './column-uses.js'
import type { SheetRow } from './sheet.js'

export const FENCE = /^[ \t]*(?:```|~~~)[ \t]*[\w-]*[ \t]*$/
const BAR = /(?<!\\)[|│┃║]/
/** `|---|:-:|`, `+===+===+`, `├───┼───┤`, or the line under a heading. */
const RULE = /^(?=.*[-=\u2500-\u257f])[-=+:|\s\u2500-\u257f]+$/
/** A rule that has columns, or a row with a bar at both ends. */
const DRAWN_LINE =
  /^[ \t>]*(?:[-=:| +]{0,9}[-=] ?:? ?[|+] ?:?[-=][-=:| +]*|[-=:| +]{3,}[-=][|+]|\| .* \||.*[│┃║].*)[ \t]*$/m
const SAMPLE_CHARACTERS = 256 * 1024
const LINE_CHARACTERS_MAX = 2000
/** Code, an escaped character, a link, emphasis, or a tag or footnote mark. */
const MARKUP =
  /`+([^`]+)`+|\\([^a-zA-Z\d\s])|!?\[\[?([^[\]]*)\](?:\]|\([^()]*\))|(?<![\w*.])(\*{1,3}|_{1,3})(?![\s*_])(.{1,300}?)(?<!\s)\4(?![\w*])|<\/?(?:a|b|i|em|strong|code|kbd|span|su[bp])\b[^<>]*>|\[\^\w+\]/g

export function isDrawn(text: string): boolean {
  const lines = text.slice(0, SAMPLE_CHARACTERS).split('\n')
  const at = lines.findIndex(line => DRAWN_LINE.test(line.slice(0, LINE_CHARACTERS_MAX)))
  if (at < 0) return false
  // A quoted cell of a CSV file may hold Markdown.
  const before = lines.slice(0, at).join('\n').replaceAll('""', '').split('"')
  const isQuoted = before.length % 2 === 0 && /[,;\t]$/.test(before.at(-2) ?? '')
  return !isQuoted && lines.slice(Math.max(0, at - 1), at + 2).some(isRow)
}

const isRow = (line: string) => BAR.test(line) && !RULE.test(line)

export function readDrawn(text: string): SheetRow[] {
  const lines = text.split('\n').map(line => line.replace(/^ *(?:> ?)+/, ''))
  const kinds = lines.map(line => {
    if (line.trim() === '' || FENCE.test(line)) return 'blank'
    return BAR.test(line) || RULE.test(line) ? 'drawn' : 'text'
  })
  const rows: SheetRow[] = []
  let [isCode, width] = [false, 0]
  for (let start = 0, end = 1; start < lines.length; start = end++) {
    if (FENCE.test(lines[start] ?? '')) isCode = !isCode
    if (kinds[start] === 'blank') continue
    while (kinds[end] === kinds[start]) end++
    const block = lines.slice(start, end)
    const isTable = block.some(line => RULE.test(line) || line.trim().search(BAR) === 0)
    const found = isTable ? tableRows(block) : textRows(block)
    const first = found.find(({ role }) => role !== 'prose')?.cells ?? []
    // The boxes and lines of a diagram are no table.
    if (isTable && (first.length < 2 || isCode) && !isGrid(found, first.length)) continue
    // Rows without a header continue the table before them only if they are as wide.
    if (width > 0 && first.length !== width && first.some(isAddress))
      rows.push({ row: start + 1, cells: [], role: 'head' })
    width = first.length || width
    for (const one of found)
      if (!isCode || one.role !== 'prose') rows.push({ ...one, row: one.row + start })
  }
  return rows
}

function isGrid(rows: readonly SheetRow[], width: number): boolean {
  const hasHead = rows.some(({ role }) => role === 'head')
  const full = rows.filter(({ cells }) => cells.length === width && !cells.includes(''))
  return rows.length > 1 && (hasHead || (width > 1 && full.length > rows.length / 2))
}

function tableRows(lines: readonly string[]): SheetRow[] {
  const first = lines.find(isRow)?.trim() ?? ''
  const [hasBorder, width] = [first.search(BAR) === 0, first.split(BAR).length]
  let isFirst = true
  return lines.flatMap((line, at): SheetRow[] => {
    if (RULE.test(line)) return []
    const parts = line.trim().split(BAR)
    // Without a border, a bar at the start follows an empty cell.
    if (parts[0] === '' && (hasBorder || parts.length > width)) parts.shift()
    if (parts.at(-1) === '') parts.pop()
    const row = { row: at + 1, cells: parts.map(part => withoutMarkup(part).trim()) }
    if (!isFirst) return [row]
    // A box may have its title in a cell of the full width.
    if (parts.length === 1 && (lines[at + 2]?.split(BAR).length ?? 0) > width)
      return [{ ...row, role: 'prose' }]
    isFirst = false
    const isHead = RULE.test(lines[at + 1] ?? '') && !row.cells.some(isAddress)
    return [isHead ? { ...row, role: 'head' } : row]
  })
}

/** Prose, unless it is a table aligned with spaces, as in a fenced block. */
function textRows(lines: readonly string[]): SheetRow[] {
  const aligned = readAligned(lines.join('\n')) ?? []
  return lines.map((line, at) => {
    if ((aligned[at]?.cells.length ?? 0) > 1) return aligned[at] as SheetRow
    const text = withoutMarkup(line.replace(/^\s*(?:#{1,6}|[-*+]|\d+\.) /, ''))
    return { row: at + 1, cells: [text], role: 'prose' }
  })
}

/** Text that is struck through keeps its marks, so that such an address is not taken as current. */
function withoutMarkup(text: string): string {
  if (!/[`\\[*_<&]/.test(text)) return text
  return text
    .replace(/<br ?\/?>/gi, '\n')
    .replaceAll('&nbsp;', ' ')
    .replace(
      MARKUP,
      (_, code?: string, escaped?: string, link?: string, _mark?: string, stressed?: string) =>
        code?.replaceAll('\\|', '|') ?? escaped ?? withoutMarkup(link ?? stressed ?? ''),
    )
}
