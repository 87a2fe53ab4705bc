// Turns any bytes into the text of a possible edit. Most mutations of such a text are no edit, or repeat the same one.
import { type DamageableState, DELETE } from './damage.js'

/** The kind of edit, three bytes for its place, a row, a part of the cell, and a value. */
export const CHOICE_BYTES = 7

const HEADER_FIELDS = [
  'cluster_id',
  'cluster_uuid',
  'index',
  'term',
  'taken_at',
  'node_id',
  'version',
]
const NUMBERS = [
  0,
  1,
  2,
  3,
  4,
  6,
  7,
  33,
  129,
  255,
  -1,
  0.5,
  2 ** 31,
  2 ** 32,
  9e15,
  2 ** 53 - 1,
  1e300,
]
const TEXTS = ['', 'a', '1', 'constructor', '10.0.0.1', '[]', '{}', '\0', 'a'.repeat(300)]
const OTHERS: unknown[] = [null, true, false, [], [null], [[]], [1], ['a'], {}, { toString: 0 }]
const VALUES = [...NUMBERS, ...TEXTS, ...OTHERS].map(value => JSON.stringify(value))

function pick<Item>(items: readonly Item[], choice: number): Item {
  return items[choice % items.length] as Item
}

export function chooseEdit(state: DamageableState, bytes: Buffer): string {
  const choices = Buffer.concat([bytes], CHOICE_BYTES)
  const place = choices.readUIntLE(1, 3)
  const [kind = 0, , , , row = 0, part = 0, byte = 0] = choices
  const column = pick(state.columns, place)
  const value = pick(VALUES, byte)
  const edits = [
    `header ${pick(HEADER_FIELDS, place)} ${value}`,
    `${pick(state.usedOffsets, place)} ${choices.toString('hex', CHOICE_BYTES - 1)}`,
    `${column} ${row} 0 ${DELETE}`,
    `${column} ${row} 0 ${value}`,
    `${column} ${row} ${part} ${value}`,
    // The history does not cover the cluster's identity, and a restore calculates with it.
    `state.cluster 0 ${part} ${value}`,
  ]
  return pick(edits, kind)
}
