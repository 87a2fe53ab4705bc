// Checks the types of those fields of a cluster's identity that a restore reads, or hands on to the new cluster.

type Check = (value: unknown) => boolean

const number: Check = Number.isFinite
const integer: Check = Number.isSafeInteger
const text: Check = value => typeof value === 'string'
const numberOrNull: Check = value => value === null || number(value)

function optional(check: Check): Check {
  return value => value === undefined || check(value)
}

function listOf(check: Check): Check {
  return value => Array.isArray(value) && value.every(check)
}

function numbers(count: number): Check {
  return value => Array.isArray(value) && value.length === count && value.every(number)
}

function objectWith(checks: Readonly<Record<string, Check>>): Check {
  return value =>
    typeof value === 'object' &&
    value !== null &&
    Object.entries(checks).every(([name, check]) => check(Reflect.get(value, name)))
}

const time = objectWith({
  corrections: number,
  addedMs: number,
  waitingMs: number,
  standstillMs: number,
  setMs: number,
  movedMs: numberOrNull,
  setBackMs: numberOrNull,
  movingMs: number,
  shiftedMs: optional(number),
  keptMs: optional(number),
  pauses: optional(listOf(objectWith({ sinceMs: number, resumedMs: number, untilMs: number }))),
})

const unrecordedAcks = objectWith({
  scopes: listOf(numbers(2)),
  spans: optional(listOf(numbers(3))),
  sinceMs: number,
  hostSeconds: optional(number),
})

const lostRange = objectWith({
  networkId: number,
  vrfId: number,
  first: number,
  last: number,
  leaseSeconds: number,
})

export const isClusterIdentity: Check = objectWith({
  clusterId: integer,
  clusterUuid: text,
  members: listOf(objectWith({ nodeId: integer, raftAddress: text })),
  removed: optional(listOf(integer)),
  idSpace: optional(text),
  commandVersion: optional(integer),
  mailTlsSince: optional(number),
  longestLeaseMs: optional(number),
  serialOffset: optional(number),
  time: optional(time),
  unrecordedAcks: optional(unrecordedAcks),
  lostLeases: optional(objectWith({ ranges: optional(listOf(lostRange)) })),
})
