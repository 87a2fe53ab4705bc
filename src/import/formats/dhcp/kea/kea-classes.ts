// Who is in each of Kea's client classes: by its test, or because a reservation says so.
import { readMac } from '../../../cells/mac-cell.js'
import { type JsonObject, objectsIn, stringIn, stringsIn } from '../../json-values.js'
import { anyOf, type Condition, macTest, named, traitTest } from '../conditions.js'
import { keaBytesOf } from './kea-options.js'
import { builtInClass, keaCondition } from './kea-tests.js'

/** The clients that reservations put into each class. */
export type Reserved = ReadonlyMap<string, Condition>
export type Members = (name: string) => Condition

export const macOfReservation = (host: JsonObject): string | null =>
  readMac(stringIn(host['hw-address'] ?? host['client-id']) ?? '').mac

/** `DROP` is a setting of the host itself. */
export const classesOfReservation = (host: JsonObject): string[] =>
  stringsIn(host['client-classes']).filter(name => name !== 'DROP')

export const isOnRequest = (entry: JsonObject): boolean =>
  (entry['only-if-required'] ?? entry['only-in-additional-list']) === true

/** @returns undefined if it is known by its MAC */
export function identityOfReservation(host: JsonObject): Condition | undefined {
  if (macOfReservation(host) !== null) return undefined
  const trait = 'client-id' in host ? 'client_id' : 'circuit_id'
  const hex = keaBytesOf(stringIn(host['client-id'] ?? host['circuit-id']) ?? '')
  return typeof hex === 'string' && hex !== '' ? traitTest(trait, [hex]) : 'few'
}

/** Of the reservations without an address. A class that only the others name has no further members. */
export function reservedIn(owners: readonly JsonObject[]): Reserved {
  const members = new Map<string, Condition[]>()
  for (const host of owners.flatMap(({ reservations }) => objectsIn(reservations)))
    for (const name of classesOfReservation(host)) {
      const hasAddress = (stringIn(host['ip-address']) ?? '0.0.0.0') !== '0.0.0.0'
      const who =
        !hasAddress && (identityOfReservation(host) ?? macTest([String(macOfReservation(host))]))
      if (!members.get(name)?.push(who)) members.set(name, [who])
    }
  return new Map([...members].map(([name, all]) => [name, anyOf(all)]))
}

/** @param given the classes that some reservation of the file names */
export function membersIn(
  server: JsonObject,
  reserved: Reserved,
  given: ReadonlySet<string>,
): Members {
  const conditions = new Map<string, Condition>()
  const withReserved = (name: string, test: Condition) =>
    named(name, anyOf([test, reserved.get(name) ?? false]))
  const untested = (name: string) => {
    const test = builtInClass(name)
    return /KNOWN$/.test(name) && test !== 'few'
      ? test
      : withReserved(name, test === 'few' && given.has(name) ? false : test)
  }
  const membersOf = (name: string) => conditions.get(name) ?? untested(name)
  for (const entry of objectsIn(server['client-classes'])) {
    const [name, test] = [stringIn(entry.name) ?? '', stringIn(entry.test)]
    const when = test === null ? untested(name) : withReserved(name, keaCondition(test, membersOf))
    conditions.set(name, when)
  }
  return membersOf
}
