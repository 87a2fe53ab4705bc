// Writes the update of one name in the language of nsupdate.

import { isIPv4, isIPv6 } from 'node:net'
import { hasValues, type Step } from './compare.js'
import { InvalidNameError } from './errors.js'
import type { Absence } from './foreign-owners.js'
import { RECORD_TYPES, type RecordSet, type RecordType } from './record-set.js'

const NAME = /^(?=.{1,253}$)(\*|[a-z0-9_/-]{1,63})(\.[a-z0-9_/-]{1,63})*$/
const TTL_MAX = 2 ** 31 - 1
const PROBE_DATA = { A: '192.0.2.1', AAAA: '2001:db8::1', PTR: 'invalid.', CNAME: 'invalid.' }

/** @throws NameError if the name has a character to which nsupdate could give a meaning */
export function absoluteName(name: string): string {
  if (!NAME.test(name))
    throw new InvalidNameError(`${JSON.stringify(name)} is not a valid host name`)
  return `${name}.`
}

/**
 * The server applies all of it or nothing, and only if its records are still those that were compared.
 * @throws NameError
 */
export function updateScript(
  zone: string,
  name: string,
  steps: readonly Step[],
  absences: readonly Absence[] = [],
): string {
  const owner = absoluteName(name)
  const updates = steps.flatMap(step => step.update ?? [])
  const absent = new Set(absenceLines(owner, steps))
  for (const set of absences) absent.add(`prereq nxrrset ${absoluteName(set.name)} ${set.type}`)
  const lines = [`zone ${absoluteName(zone)}`, ...absent]
  for (const { from } of updates)
    for (const data of dataOf(from)) lines.push(`prereq yxrrset ${owner} ${data}`)
  for (const { from, to } of updates) {
    // A set that is only sent again is not deleted first, so that no server can be left without it.
    const isResend = from !== null && from.ttl === to?.ttl && hasValues(from, to.values)
    if (!isResend) for (const data of dataOf(from)) lines.push(`update delete ${owner} ${data}`)
  }
  for (const { to } of updates)
    for (const data of dataOf(to)) lines.push(`update add ${owner} ${to?.ttl} ${data}`)
  return `${lines.join('\n')}\n`
}

/**
 * An update that needs the permission to change records of this type, but changes nothing: it deletes a record from a
 * name that must not exist. @throws NameError
 */
export function probeScript(zone: string, type: RecordType): string {
  const owner = absoluteName(`ipam-probe.${zone}`)
  const data = `${type} ${PROBE_DATA[type]}`
  return `zone ${absoluteName(zone)}\nprereq nxdomain ${owner}\nupdate delete ${owner} ${data}\n`
}

/** The prerequisites of the sets that are added. */
function absenceLines(owner: string, steps: readonly Step[]): string[] {
  const added = steps.filter(step => step.update?.from === null).map(step => step.type)
  const present = steps.filter(step => step.update?.from).map(step => step.type)
  if (added.length === 0) return []
  const addsAlias = added.includes('CNAME')
  if (addsAlias && present.length === 0) return [`prereq nxdomain ${owner}`]
  return RECORD_TYPES.filter(type => addsAlias || type === 'CNAME' || added.includes(type))
    .filter(type => !present.includes(type))
    .map(type => `prereq nxrrset ${owner} ${type}`)
}

function dataOf(set: RecordSet | null): string[] {
  if (set === null) return []
  const { type, ttl, values } = set
  if (!Number.isInteger(ttl) || ttl < 0 || ttl > TTL_MAX)
    throw new InvalidNameError(`${JSON.stringify(ttl)} is not a valid TTL`)
  return values.map(value => {
    if (type === 'PTR' || type === 'CNAME') return `${type} ${absoluteName(value)}`
    const isAddress = type === 'A' ? isIPv4(value) : isIPv6(value) && !value.includes('%')
    if (!isAddress) throw new InvalidNameError(`${JSON.stringify(value)} is not a valid address`)
    return `${type} ${value}`
  })
}
