// Adds to a table of counters. Neighbouring rows mostly count under one key, so each such run is written once.
import type { Database, Statement } from '../../open.js'

export type Count = { readonly key: readonly number[]; readonly amounts: readonly number[] }

export class CounterTable {
  readonly #add: Statement<number[]>

  /** @param columns the names of a count's values, in their order */
  constructor(db: Database, table: string, columns: Record<keyof Count, readonly string[]>) {
    const all = [...columns.key, ...columns.amounts]
    const sums = columns.amounts.map(column => `${column} = ${column} + excluded.${column}`)
    this.#add = db.prepare(
      `INSERT INTO ${table} (${all}) VALUES (${all.map(() => '?')}) ON CONFLICT DO UPDATE SET ${sums}`,
    )
  }

  add(counts: readonly Count[]): void {
    let sums: number[] = []
    counts.forEach(({ key, amounts }, at) => {
      amounts.forEach((amount, column) => {
        sums[column] = (sums[column] ?? 0) + amount
      })
      if (counts[at + 1]?.key.every((value, column) => value === key[column])) return
      this.#add.run(...key, ...sums)
      sums = []
    })
  }
}
