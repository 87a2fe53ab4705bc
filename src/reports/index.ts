// Renders plain data as CSV or PDF.
export { BYTE_ORDER_MARK, type CsvCell, csvText } from './csv.js'
export { FONT_PACKAGES } from './fonts.js'
export { makePdf } from './pdf.js'
export type { PdfOutcome } from './pdf-messages.js'
export type {
  Bar,
  Chart,
  Column,
  DayColumn,
  Figure,
  ReportDocument,
  Row,
} from './report.js'
