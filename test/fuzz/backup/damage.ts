// Damages a state as a line of text describes it. A restore is slow, so any other text is refused without one.
import { connect, type Database } from '../../../src/store/open.js'

/** `COLUMN ROW PART VALUE`. The column is `table.column` or a number, and the value is JSON. */
const CELL_EDIT = /^(\w+\.\w+|\d{1,4}) (\d{1,3}) (\d{1,3}) (.+)$/
/** `OFFSET HEX` */
const BYTE_EDIT = /^(\d{1,7}) ((?:[0-9a-f]{2})+)$/
/** The value that deletes the cell's row. */
export const DELETE = 'delete'
const SELECT_COLUMNS = `SELECT t.name || '.' || c.name FROM sqlite_schema t, pragma_table_info(t.name) c
  WHERE t.type = 'table' ORDER BY 1`
/** The bytes of the file header that select the write-ahead log, which a database in memory cannot have. */
const JOURNAL_MODE = [18, 20] as const

export class DamageableState {
  readonly #image: Buffer
  /** The columns of the tables that have rows. */
  readonly columns: readonly string[]
  /** The offsets of the bytes that are not zero. Most of an image is the empty space in its pages. */
  readonly usedOffsets: readonly number[]

  constructor(image: Uint8Array) {
    this.#image = Buffer.from(image).fill(1, ...JOURNAL_MODE)
    const db = connect(this.#image)
    const hasRows = (name: string): boolean =>
      db.prepare(`SELECT 1 FROM ${name.split('.')[0]}`).get() !== undefined
    this.columns = db.prepare<[], string>(SELECT_COLUMNS).pluck().all().filter(hasRows)
    db.close()
    this.usedOffsets = this.#image
      .keys()
      .filter(offset => this.#image[offset] !== 0)
      .toArray()
  }

  get intact(): Buffer {
    return this.#image
  }

  /** @returns null if the text describes no possible edit */
  damaged(edit: string): Buffer | null {
    const [, offset, hex] = BYTE_EDIT.exec(edit) ?? []
    if (hex === undefined) return this.#withEditedCell(edit)
    const image = Buffer.from(this.#image)
    image.write(hex, Number(offset) % image.length, 'hex')
    return image
  }

  #withEditedCell(edit: string): Buffer | null {
    const [, column = '', row, part, text = ''] = CELL_EDIT.exec(edit) ?? []
    const name = this.columns[Number(column) % this.columns.length] ?? column
    const value = text === DELETE ? DELETE : parseJson(text)
    if (value === undefined || !this.columns.includes(name)) return null
    const db = connect(this.#image)
    try {
      editCell(db, name, { row: Number(row), part: Number(part), value })
      return db.serialize()
    } catch (error) {
      // The column's type or a constraint does not allow the value.
      if ((error as Error).name === 'SqliteError') return null
      throw error
    } finally {
      db.close()
    }
  }
}

type CellEdit = { readonly row: number; readonly part: number; readonly value: unknown }

function editCell(db: Database, name: string, edit: CellEdit): void {
  const [table, column] = name.split('.')
  const keySql = 'SELECT name FROM pragma_table_info(?) WHERE pk > 0'
  const key = db.prepare(keySql).pluck().all(table).join() || 'rowid'
  const cells = db.prepare(`SELECT "${column}" FROM ${table} ORDER BY ${key}`).pluck().all()
  const row = edit.row % cells.length
  const where = `(${key}) = (SELECT ${key} FROM ${table} ORDER BY ${key} LIMIT 1 OFFSET ${row})`
  const update = `UPDATE ${table} SET "${column}" = ? WHERE ${where}`
  if (edit.value === DELETE) db.exec(`DELETE FROM ${table} WHERE ${where}`)
  else db.prepare(update).run(edited(cells[row], edit))
}

/** Part 0 is the whole cell. Any other part is a byte of a blob, or a value inside JSON. */
function edited(cell: unknown, { part, value }: CellEdit): unknown {
  if (cell instanceof Buffer && value !== null) {
    const bytes = typeof value === 'number' ? Buffer.of(value) : Buffer.from(JSON.stringify(value))
    if (part === 0) return bytes
    bytes.copy(cell, part % Math.max(1, cell.length))
    return cell
  }
  const json = typeof cell === 'string' && part > 0 ? parseJson(cell) : undefined
  if (typeof json === 'object') return withPart(json, part % countParts(json), value)
  const isScalar = value === null || typeof value === 'number' || typeof value === 'string'
  return isScalar ? value : JSON.stringify(value)
}

function withPart(json: unknown, part: number, value: unknown): string {
  let visited = 0
  return JSON.stringify(json, (_, own) => (visited++ === part ? value : own))
}

function countParts(json: unknown): number {
  if (typeof json !== 'object' || json === null) return 1
  return Object.values(json).reduce<number>((sum, inner) => sum + countParts(inner), 1)
}

export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
