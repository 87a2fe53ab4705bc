// File type detection by magic bytes.

/** Some programs write a web page or XML, and call it .xls. */
const SHEET_IN_TEXT =
  /^\s*(?:<\?xml[^>]*>\s*)?(?:<\?mso-application|<!doctype html|<html|<table|<Workbook)/i

export function workbookKindOf(bytes: Buffer): 'xlsx' | 'xls' | 'html' | null {
  if (bytes.subarray(0, 4).equals(Buffer.from('PK\x03\x04', 'latin1'))) return 'xlsx'
  if (bytes.subarray(0, 8).equals(Buffer.from('d0cf11e0a1b11ae1', 'hex'))) return 'xls'
  // The replace strips a byte order mark.
  const start = bytes
    .subarray(0, 1000)
    .toString('latin1')
    .replace(/^[^<\s]{0,3}/, '')
  return SHEET_IN_TEXT.test(start) ? 'html' : null
}

/** Unsupported file types that users upload by mistake, or rename to a supported extension. */
export const unsupportedFileTypes: readonly { readonly start: Buffer; readonly name: string }[] = [
  { start: Buffer.from('%PDF-'), name: 'a PDF' },
  { start: Buffer.from('\x89PNG', 'latin1'), name: 'a picture' },
  { start: Buffer.from('ffd8ff', 'hex'), name: 'a picture' },
  { start: Buffer.from('1f8b08', 'hex'), name: 'a gzip file: unpack it first' },
  { start: Buffer.from('7z\xbc\xaf', 'latin1'), name: 'a 7z file: unpack it first' },
  { start: Buffer.from('Rar!'), name: 'a RAR file: unpack it first' },
  { start: Buffer.from('{\\rtf'), name: 'a text document: save the table as CSV' },
]
