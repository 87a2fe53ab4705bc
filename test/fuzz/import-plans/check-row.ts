// What the planner relies on in a row. It runs in the node's own process, and does not check these things again.
import assert from 'node:assert/strict'
import { readAddress } from '../../../src/import/cells/address-cell.js'
import { cidrOf } from '../../../src/import/cells/cidr-cell.js'
import type { ParsedRow } from '../../../src/import/rows.js'

type Check = (value: unknown) => boolean

const isText = (value: unknown): value is string => typeof value === 'string'
const isAddress: Check = value => isText(value) && readAddress(value) !== null
const isCidr: Check = value => isText(value) && cidrOf(value) !== null
/** A pool's ends are numbers, and a range's ends are addresses. */
const isEnd: Check = value => Number.isInteger(value) || isAddress(value)

const checks: { readonly [field: string]: Check } = {
  ip: isAddress,
  gateway: isAddress,
  cidr: isCidr,
  network: isCidr,
  first: isEnd,
  last: isEnd,
  prefixLength: value => Number.isInteger(value) && Number(value) >= 0 && Number(value) <= 128,
  vlanId: Number.isInteger,
  expiresMs: Number.isInteger,
  vrf: isText,
  name: isText,
  title: isText,
  pool: isText,
  value: isText,
  hostname: isText,
  description: isText,
  location: isText,
  mac: isText,
  tags: value => Array.isArray(value) && value.every(isText),
}
const REQUIRED = /^(?:ip|cidr|first|last)$/
/** What JavaScript makes of a value that is not text. */
const ACCIDENTAL_TEXT = /\[object Object\]|\[native code\]/

export function checkRow(row: ParsedRow): void {
  const json = JSON.stringify(row)
  assert.doesNotMatch(json, ACCIDENTAL_TEXT)
  if (!('item' in row)) {
    assert.ok(isText(row.value), `A skipped row's value is not text: ${json}`)
    return
  }
  for (const [field, value] of Object.entries(row.item)) {
    const isUnset = value === null && !REQUIRED.test(field)
    assert.ok(isUnset || (checks[field]?.(value) ?? true), `A row has a wrong ${field}: ${json}`)
  }
}
