// The patterns that say which names a key may change. They are relative to its zone, and `@` is the zone itself.
// A label `*` stands for one or more labels, and at a pattern's end also for none. Within a label, `*` stands for any text.
import { DNS_NAME_LENGTH_MAX, isInZone } from '../../../core/dns/names.js'

const LABEL = /^[\w/-]{0,63}\*?[\w/-]{0,63}$/

/** @param text relative, unless it ends in a dot or in the zone's name @returns null if it is no pattern in the zone */
export function readNamePattern(text: string, zoneName: string): string | null {
  if (text.length > DNS_NAME_LENGTH_MAX || !/^[ -~]+$/.test(text)) return null
  const whole = text.toLowerCase().replace(/\.$/, '')
  const isFull = isInZone(whole, zoneName)
  if (text === '@' || whole === zoneName) return '@'
  if (text.endsWith('.') && !isFull) return null
  const labels = (isFull ? whole.slice(0, -zoneName.length - 1) : whole).split('.')
  const hasValidLabels = labels.every(label => label !== '' && LABEL.test(label))
  const hasOneStar = labels.indexOf('*') === labels.lastIndexOf('*')
  return hasValidLabels && hasOneStar ? labels.join('.') : null
}

/** @param name a full name in the zone */
export function matchesNamePattern(pattern: string, name: string, zoneName: string): boolean {
  const labels = name === zoneName ? [] : name.slice(0, -zoneName.length - 1).split('.')
  const parts = pattern === '@' ? [] : pattern.split('.')
  const star = parts.indexOf('*')
  if (star === -1) return parts.length === labels.length && allMatch(parts, labels)
  const first = parts.slice(0, star)
  const last = parts.slice(star + 1)
  const labelsMin = last.length === 0 ? first.length : parts.length
  return (
    labels.length >= labelsMin &&
    allMatch(first, labels) &&
    allMatch(last, labels.slice(labels.length - last.length))
  )
}

function allMatch(parts: readonly string[], labels: readonly string[]): boolean {
  return parts.every((part, at) => {
    const label = labels[at] ?? ''
    const [start = '', end] = part.split('*')
    if (end === undefined) return label === part
    return label.length >= part.length - 1 && label.startsWith(start) && label.endsWith(end)
  })
}
