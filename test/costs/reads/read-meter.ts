// Counts the rows that SQLite visits and the items that JavaScript walks over. It replaces methods of the SQLite driver
// and of the built-in collections for good, so it needs its own process.
import { connect, type Database } from '../../../src/store/open.js'
import { oneLine } from '../meter.js'

export type Reads = { rows: number; items: number }
type Method = (this: unknown, ...values: unknown[]) => unknown

const UNFILTERED_TABLE = /\bFROM \w+(?=\s*(?:$|\)|ORDER BY|GROUP BY|LIMIT))/g
const CALLBACK_METHODS = 'every filter find findIndex findLast flatMap forEach map reduce some sort'

/** Reading a row takes about as long as this many steps of an iterator. */
const STEPS_PER_ROW = 10
const ITEMS_PER_SAMPLE = 20_000
const STACK_PLACES = 8

const counted: Reads = { rows: 0, items: 0 }
/** Carries the call stack of a recent item. */
let sampled: Error | null = null
const queries: string[] = []
/** By index in `queries`. */
const rowsByQuery = new Map<number, number>()

/** `sql` is the query that visited the most rows. */
export async function countReads<T>(
  work: () => Promise<T>,
): Promise<Reads & { result: T; sql: string }> {
  const { rows, items } = counted
  rowsByQuery.clear()
  const result = await work()
  const reads = { rows: counted.rows - rows, items: counted.items - items }
  const [heaviest] = [...rowsByQuery].sort((a, b) => b[1] - a[1])
  return { ...reads, result, sql: oneLine(queries[heaviest?.[0] ?? -1] ?? '') }
}

/** All rows and items so far, as one figure. */
export function stepCount(): number {
  return counted.items + STEPS_PER_ROW * counted.rows
}

export type Steps = {
  readonly steps: number
  /** The most steps between two turns of the event loop. */
  readonly longestPiece: number
  /** The product's innermost functions at some moment of that piece. */
  readonly stack: string
}

export async function countSteps<T>(work: () => Promise<T>): Promise<Steps & { result: T }> {
  const start = stepCount()
  let pieceStart = start
  let longest = { longestPiece: 0, stack: '' }
  const endPiece = (): void => {
    const steps = stepCount() - pieceStart
    if (steps > longest.longestPiece) longest = { longestPiece: steps, stack: sampledFunctions() }
    pieceStart = stepCount()
  }
  const onTurn = (): void => {
    endPiece()
    nextTurn = setImmediate(onTurn).unref()
  }
  let nextTurn = setImmediate(onTurn).unref()
  const result = await work()
  clearImmediate(nextTurn)
  endPiece()
  return { result, steps: stepCount() - start, ...longest }
}

function sampledFunctions(): string {
  const places = sampled?.stack?.match(/(?<=\/src\/)[\w./-]+:\d+/g) ?? []
  return places.slice(0, STACK_PLACES).join(' < ')
}

/** From now on, nothing is counted while the synchronous method runs. */
export function ignoreWorkOf(holder: object, name: string): void {
  wrap(
    holder,
    name,
    original =>
      function (...values) {
        const before = { ...counted }
        try {
          return Reflect.apply(original, this, values)
        } finally {
          Object.assign(counted, before)
        }
      },
  )
}

function countRow(query: number): 1 {
  counted.rows += 1
  rowsByQuery.set(query, (rowsByQuery.get(query) ?? 0) + 1)
  return 1
}

function wrap(holder: object, name: string, wrapper: (original: Method) => Method): void {
  Reflect.set(holder, name, wrapper(Reflect.get(holder, name)))
}

/**
 * The driver does not expose SQLite's statistics. Instead, every WHERE clause of a query gets a first condition that
 * counts its calls. SQLite evaluates it for each row of the outermost loop, including rows that it then rejects.
 * Call this before any database is opened.
 */
export function watchSqlite(): void {
  const sample = connect(':memory:')
  sample.close()
  const watched = new WeakSet<Database>()
  wrap(
    Object.getPrototypeOf(sample),
    'prepare',
    prepare =>
      function (text) {
        const db = this as Database
        if (!watched.has(db)) db.function('count_row', countRow)
        watched.add(db)
        const sql = String(text)
        if (!/^\s*(SELECT|WITH)\b/.test(sql)) return prepare.call(db, sql)
        const counter = `count_row(${queries.push(sql) - 1})`
        const counting = sql
          .replace(/\bWHERE\b/g, `$& ${counter} AND`)
          .replace(UNFILTERED_TABLE, `$& WHERE ${counter}`)
        return prepare.call(db, counting)
      },
  )
}

/** Counts the steps of iterators and generators, and the callbacks of array methods. This slows the process down. */
export function watchCollections(): void {
  const counting = (original: Method): Method =>
    function (...values) {
      counted.items += 1
      if (counted.items % ITEMS_PER_SAMPLE === 0) sampled = new Error()
      return Reflect.apply(original, this, values)
    }
  const withCountingCallback = (original: Method): Method =>
    function (...values) {
      if (typeof values[0] === 'function') values[0] = counting(values[0] as Method)
      return Reflect.apply(original, this, values)
    }
  const generator = function* () {}.prototype
  for (const iterator of [[].values(), new Map().values(), new Set().values(), generator])
    wrap(Object.getPrototypeOf(iterator), 'next', counting)
  for (const name of CALLBACK_METHODS.split(' ')) wrap(Array.prototype, name, withCountingCallback)
}
