// Says what a program that read one result would miss in another. Only new fields and new columns are allowed.
import { isLosslessNumber, stringify } from 'lossless-json'
import { isSameText, isVarying, withMaskedStamp } from './masks.js'
import { type Row, Table } from './output.js'

const SHOWN_CHARS_MAX = 200

/**
 * @param path may begin with the step, as in `GET /api/ips | `, since some masks are for one step
 * @returns lines such as `body.0.ip: "10.0.0.1" is now "10.0.0.2"`
 */
export function differences(old: unknown, now: unknown, path = ''): string[] {
  if (old instanceof Table && now instanceof Table) return tableDifferences(old, now, path)
  const changed = () => [`${path}: ${shown(old)} is now ${shown(now)}`]
  if (typeOf(old) !== typeOf(now)) return changed()
  if (Array.isArray(old) && Array.isArray(now)) return listDifferences(old, now, path)
  if (typeOf(old) === 'object')
    return fieldDifferences(withMaskedStamp(old as Row), withMaskedStamp(now as Row), path)
  return isVarying(path) || isSameText(String(old), String(now)) ? [] : changed()
}

function fieldDifferences(old: Row, now: Row, path: string): string[] {
  // These keys are the user's data, so a further one is no new field.
  const isData = path.endsWith('custom_fields')
  const names = Object.keys(isData ? { ...old, ...now } : old)
  return names.flatMap(name => differences(old[name], now[name], inside(path, name)))
}

function listDifferences(old: readonly unknown[], now: readonly unknown[], path: string): string[] {
  const at = (index: number) => differences(old[index], now[index], inside(path, index))
  if (old.length === now.length) return old.flatMap((_, index) => at(index))
  // All later items have moved, so only the first that differs says something.
  let first = 0
  while (first < Math.min(old.length, now.length) && at(first).length === 0) first++
  const items = `${shown(old[first])} is now ${shown(now[first])}`
  return [`${path}: ${old.length} items are now ${now.length}, and ${items}`]
}

function tableDifferences(old: Table, now: Table, path: string): string[] {
  const lost = old.header.filter(name => !now.header.includes(name))
  return [
    ...lost.map(name => `${inside(path, 'header')}: ${name} is now missing`),
    ...differences({ ...old, header: null }, { ...now, header: null }, path),
  ]
}

function inside(path: string, name: string | number): string {
  return /(^| )$/.test(path) ? path + name : `${path}.${name}`
}

function typeOf(value: unknown): string {
  if (isLosslessNumber(value)) return 'number'
  if (Array.isArray(value)) return 'array'
  return value === null ? 'null' : typeof value
}

function shown(value: unknown): string {
  return (stringify(value) ?? 'missing').slice(0, SHOWN_CHARS_MAX)
}
