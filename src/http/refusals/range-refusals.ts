// Status and messages for each refusal (rejected command) about ranges.
import type { NamedRange } from '../../ledger/index.js'
import type { IdFormat, Refusals } from './refusal-table.js'

export const rangeRefusals = {
  'range-not-found': {
    status: 404,
    english: ({ id }, spell) => `Range ${spell.other('range', id)} not found.`,
    chinese: '地址范围不存在',
  },
  'range-in-the-way': {
    status: 409,
    english: refusal =>
      `${refusal.what} is not possible: the range ${rangeLabel(refusal)} is in the way.`,
    chinese: '与已有的地址范围冲突',
    fields: rangeFields,
  },
  'range-full': {
    status: 409,
    english: refusal => `The range ${rangeLabel(refusal)} has no free address.`,
    chinese: '该地址范围已无可用地址',
    fields: rangeFields,
  },
  'run-is-open': {
    status: 409,
    english: refusal =>
      `These addresses were opened as the range ${rangeLabel(refusal)}; delete that first.`,
    chinese: '这些地址已转为地址范围，请先删除该范围',
    fields: rangeFields,
  },
  'too-many-ranges': {
    status: 409,
    english: ({ cidr, max }) => `${cidr} would have more than ${max} ranges, which is the limit.`,
    chinese: '该网段的地址范围数量已达上限',
    fields: ({ cidr, max }) => ({ cidr, max }),
  },
} satisfies Refusals

function rangeLabel({ range, name }: NamedRange): string {
  return name === null ? range : `${range} (${name})`
}

function rangeFields({ rangeId, range, name }: NamedRange, spell: IdFormat) {
  return { range_id: spell.other('range', rangeId), range, range_name: name }
}
