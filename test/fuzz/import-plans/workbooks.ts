// Puts fuzzed bytes into an XLSX archive, because the fuzzer cannot keep an archive's offsets consistent by itself.
import { CsvRecords } from '../../../src/import/tables/csv-records.js'

/** A file that begins with this byte is CSV, whose cells go into a workbook. */
export const AS_CELLS = '\x01'
/** A file that begins with this byte is the XML of a worksheet. */
export const AS_SHEET = '\x02'

const SHEET_PATH = 'xl/worksheets/sheet1.xml'
const TYPES = 'application/vnd.openxmlformats-officedocument.spreadsheetml'
const MAIN = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"'
/** The cell style `s="1"` is a date. */
const otherParts: { readonly [path: string]: string } = {
  '[Content_Types].xml': `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"><Override PartName="/xl/workbook.xml" ContentType="${TYPES}.sheet.main+xml"/><Override PartName="/xl/styles.xml" ContentType="${TYPES}.styles+xml"/></Types>`,
  'xl/workbook.xml': `<workbook ${MAIN}><sheets><sheet name="10.0.7.0_24" sheetId="1"/></sheets></workbook>`,
  'xl/styles.xml': `<styleSheet ${MAIN}><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>`,
}

export function wrapInWorkbook(file: Buffer): Buffer {
  const text = file.toString()
  if (text.startsWith(AS_CELLS)) return workbookOf(sheetXmlOf(text.slice(AS_CELLS.length)))
  return text.startsWith(AS_SHEET) ? workbookOf(text.slice(AS_SHEET.length)) : file
}

export function workbookOf(sheetXml: string): Buffer {
  return zipOf({ ...otherParts, [SHEET_PATH]: `<worksheet ${MAIN}>${sheetXml}</worksheet>` })
}

/** Numbers and booleans get their own cell types, and a number after `@` is a date. */
export function sheetXmlOf(csv: string): string {
  const rows = Array.from(new CsvRecords(csv, ',').rows, ({ row, cells }) => {
    return `<row r="${row}">${cells.map(cell => cellXmlOf(String(cell))).join('')}</row>`
  })
  return `<sheetData>${rows.join('')}</sheetData>`
}

function cellXmlOf(text: string): string {
  const [, dateMark, number] = /^(@?)(-?\d+(?:\.\d+)?(?:e\d+)?)$/.exec(text) ?? []
  if (number !== undefined) return `<c s="${dateMark ? 1 : 0}"><v>${number}</v></c>`
  if (text === 'true') return '<c t="b"><v>1</v></c>'
  const escaped = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
  return text === '' ? '<c/>' : `<c t="str"><v>${escaped}</v></c>`
}

/** The files are not compressed, and have no checksums, which the workbook library does not verify. */
function zipOf(files: { readonly [path: string]: string }): Buffer {
  const contents: Buffer[] = []
  const directory: Buffer[] = []
  let offset = 0
  for (const [path, text] of Object.entries(files)) {
    const name = Buffer.from(path)
    const data = Buffer.from(text)
    // Both headers of a file have its compressed size, its size and the length of its name.
    const sizes = Buffer.alloc(10)
    sizes.writeUInt32LE(data.length, 0)
    sizes.writeUInt32LE(data.length, 4)
    sizes.writeUInt16LE(name.length, 8)
    const local = record('PK\x03\x04', 30)
    sizes.copy(local, 18)
    const central = record('PK\x01\x02', 46)
    sizes.copy(central, 20)
    central.writeUInt32LE(offset, 42)
    contents.push(local, name, data)
    directory.push(central, name)
    offset += local.length + name.length + data.length
  }
  const end = record('PK\x05\x06', 22)
  end.writeUInt16LE(Object.keys(files).length, 8)
  end.writeUInt16LE(Object.keys(files).length, 10)
  end.writeUInt32LE(Buffer.concat(directory).length, 12)
  end.writeUInt32LE(offset, 16)
  return Buffer.concat([...contents, ...directory, end])
}

function record(signature: string, length: number): Buffer {
  const bytes = Buffer.alloc(length)
  bytes.write(signature, 'latin1')
  return bytes
}
