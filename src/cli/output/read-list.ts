// Reads a list that the server sends as one response. Unlike its pages, that shows a single revision.
import { type ApiRequest, type Client, parseLossless, type Stream } from '../../client/index.js'
import { type Rows, Spool } from './spool.js'

type Options<Row> = {
  /** The field that holds the rows if the response is an object, rather than an array. */
  readonly rowsField?: string
  readonly keeps?: (row: Row) => boolean
  /** A spool to which the rows are added; by default, a new one. */
  readonly into?: Spool<Row>
}

type ReadList<Row> = {
  /** The response, with an empty list in place of the rows. */
  readonly answer: object
  readonly rows: Rows<Row>
  /** Absent if the response is an array. */
  readonly rowsField?: string
}

/** @throws RefusedError, UnreachableError, or SyntaxError unless the whole response is JSON */
export async function readList<Row>(
  client: Client,
  request: Omit<ApiRequest, 'method'>,
  { rowsField, keeps = () => true, into: rows = new Spool<Row>() }: Options<Row> = {},
): Promise<ReadList<Row>> {
  const read = async (body: Stream['body']): Promise<object> => {
    const splitter = new ListSplitter(rowsField)
    const decoder = new TextDecoder()
    for await (const chunk of body) {
      const text = splitter.push(decoder.decode(chunk, { stream: true }))
      rows.add(((await parseLossless(`[${text}]`)) as Row[]).filter(keeps))
    }
    return (await parseLossless(splitter.frame)) as object
  }
  const { answer } = await client.callWithHeaders({ ...request, method: 'GET' }, read)
  if (Array.isArray(answer)) return { answer, rows }
  if (rowsField === undefined || !Array.isArray(Object(answer)[rowsField]))
    throw new Error(`the response to ${request.path} is not a list`)
  return { answer, rows, rowsField }
}

/** Finds where the rows of a list end in JSON that arrives in pieces. Parsing and validation are left to the caller. */
export class ListSplitter {
  /** The text so far, without the rows. It is valid JSON only once the list has ended. */
  frame = ''
  /** The beginning of a row whose end has not arrived yet. */
  #unfinished = ''
  #depth = 0
  /** The depth of the commas between the rows; null outside the list. */
  #listDepth: number | null = null
  #isInString = false
  #isEscaped = false

  constructor(readonly rowsField?: string) {}

  /** @returns the rows that this piece completes, separated by commas */
  push(piece: string): string {
    let rows = ''
    let start = 0
    let lastComma = -1
    for (let index = 0; index < piece.length; index++) {
      const character = piece[index]
      if (this.#isEscaped) this.#isEscaped = false
      else if (character === '"') this.#isInString = !this.#isInString
      else if (this.#isInString) this.#isEscaped = character === '\\'
      else if (character === ',' && this.#depth === this.#listDepth) lastComma = index
      else if (character === '[' || character === '{') {
        this.#depth++
        if (character === '{' || this.#listDepth !== null) continue
        this.frame += piece.slice(start, index + 1)
        start = index + 1
        if (this.#isAtList()) this.#listDepth = this.#depth
      } else if (character === ']' || character === '}') {
        if (this.#depth-- !== this.#listDepth) continue
        rows = this.#unfinished + piece.slice(start, index)
        start = index
        this.#listDepth = null
      }
    }
    if (this.#listDepth === null) this.frame += piece.slice(start)
    else if (lastComma < 0) this.#unfinished += piece.slice(start)
    else {
      rows = this.#unfinished + piece.slice(start, lastComma)
      this.#unfinished = piece.slice(lastComma + 1)
    }
    return rows
  }

  /** Whether the bracket at the end of the frame opens the list. */
  #isAtList(): boolean {
    if (this.#depth === 1) return true
    return this.#depth === 2 && /"(\w+)"\s*:\s*\[$/.exec(this.frame)?.[1] === (this.rowsField ?? '')
  }
}
