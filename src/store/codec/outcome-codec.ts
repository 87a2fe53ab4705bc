// Encodes command outcomes (a result or a refusal), which are stored so that a retried request gets the same response.
// They are compact fixed-order arrays, so equal outcomes have equal bytes. `FieldReader` reads such an array element by
// element; its `count()` reads any non-negative integer. `stored` and `tablelessCodecs` hold the codecs of the entities.

import {
  answers,
  type EntityResult,
  type Network,
  type NumberFigures,
  type NumberPool,
  type Outcome,
  type PoolFigures,
  type RecordDescription,
  type Refusal,
  type Result,
  type TagOutcome,
  type Warning,
} from '../../ledger/index.js'
import { unreachable } from '../../lib/index.js'
import { RecordCodec } from '../records/record-codec.js'
import { storedTables, tablelessCodecs } from '../records/stored-tables.js'
import { encodeAllocation, readAllocation } from './allocation-codec.js'
import { FieldReader } from './field-reader.js'
import { packWithFormat, unpackWithFormat } from './packed.js'

const OUTCOMES_FORMAT = 1

/** `answers` lists the results that hold one entity, each as [code, property name, record description]. */
type EntityType = keyof typeof answers

const resultCodes = {
  none: 0,
  allocation: 3,
  bulk: 4,
  slice: 5,
  pool: 6,
  block: 7,
  'number-pool': 8,
  number: 9,
  transaction: 10,
  login: 13,
  conversion: 31,
  'region-retired': 41,
  preferences: 51,
  tagged: 61,
  holders: 90,
  sightings: 140,
} as const satisfies Record<Exclude<Result['type'], EntityType>, number>

/** Stands in front of the code of a result that is `repeated`. */
const REPEATED = 91

const entityCodecs = Object.entries(answers).map(([type, [code, name, description]]) => {
  const record = new RecordCodec(description as RecordDescription<unknown>)
  return { type, code: code as number, name, record }
})
const byType = new Map(entityCodecs.map(codec => [codec.type, codec]))
const byCode = new Map(entityCodecs.map(codec => [codec.code, codec]))

/** An outcome with the sequence number that the submitting node gave its request. */
export type NumberedOutcome = readonly [sequence: number, outcome: Outcome]

export function encodeOutcomes(outcomes: readonly NumberedOutcome[]): Uint8Array {
  const values = outcomes.map(([sequence, outcome]) => [sequence, outcomeFields(outcome)])
  return packWithFormat(OUTCOMES_FORMAT, values)
}

/** @throws a readable error if the data is corrupt */
export function decodeOutcomes(bytes: Uint8Array): NumberedOutcome[] {
  const label = 'A stored outcome'
  const list = new FieldReader([unpackWithFormat(OUTCOMES_FORMAT, bytes, label)], label)
  return list.list(item => [item.count(), readOutcome(item.fields())])
}

export function encodeOutcome(outcome: Outcome): Uint8Array {
  return packWithFormat(OUTCOMES_FORMAT, outcomeFields(outcome))
}

/** @throws a readable error if the data is corrupt */
export function decodeOutcome(bytes: Uint8Array): Outcome {
  const label = 'A stored outcome'
  return readOutcome(new FieldReader(unpackWithFormat(OUTCOMES_FORMAT, bytes, label), label))
}

/** [revision, original revision, ok, result or refusal], and the warnings if there are any. */
export function outcomeFields(outcome: Outcome): unknown[] {
  const { revision, originalRevision } = outcome
  if (!outcome.ok) return [revision, originalRevision, false, outcome.refusal]
  const fields = [revision, originalRevision, true, resultFields(outcome.result)]
  return outcome.warnings === undefined ? fields : [...fields, outcome.warnings]
}

function readOutcome(fields: FieldReader): Outcome {
  const revisions = { revision: fields.count(), originalRevision: fields.count() }
  const outcome: Outcome = fields.boolean()
    ? { ...revisions, ok: true, result: readResult(fields.fields()) }
    : { ...revisions, ok: false, refusal: readCoded(fields.raw(), 'refusal') }
  const warnings = outcome.ok && fields.hasMore() ? readWarnings(fields.raw()) : null
  fields.end()
  return outcome.ok && warnings !== null ? { ...outcome, warnings } : outcome
}

function resultFields(result: Result): unknown[] {
  return result.repeated ? [REPEATED, ...plainFields(result)] : plainFields(result)
}

function plainFields(result: Result): unknown[] {
  if (isEntityResult(result)) {
    const { code, name, record } = byType.get(result.type) as (typeof entityCodecs)[number]
    return [code, ...record.pack(Reflect.get(result, name))]
  }
  const code = resultCodes[result.type]
  switch (result.type) {
    case 'none':
      return [code]
    case 'allocation':
      return encodeAllocation(result.allocation, [code])
    case 'bulk':
      return [code, result.allocations.map(allocation => encodeAllocation(allocation))]
    case 'slice':
      // One batch of background work: the number of rows it handled, and whether another batch should follow.
      return [code, result.rows, result.more]
    case 'pool': {
      const { total, allocated, available } = result.figures
      return [code, storedTables.networks.pack(result.network), total, allocated, available]
    }
    case 'block':
      return [code, encodeAllocation(result.allocation), storedTables.networks.pack(result.network)]
    case 'number-pool': {
      const { total, allocated, available } = result.figures
      return [code, storedTables.numberPools.pack(result.pool), total, allocated, available]
    }
    case 'number': {
      const { number, pool } = result
      return [code, tablelessCodecs.numberClaim.pack(number), storedTables.numberPools.pack(pool)]
    }
    case 'login':
      return [code, result.failures, result.lockedUntilMs]
    case 'preferences':
      return [code, result.updatedMs]
    case 'tagged':
      return [code, result.outcomes.map(outcome => tablelessCodecs.tagOutcome.pack(outcome))]
    case 'conversion': {
      const { reservation, network, allocation } = result
      return [
        code,
        tablelessCodecs.reservation.pack(reservation),
        network && storedTables.networks.pack(network),
        allocation && encodeAllocation(allocation),
      ]
    }
    case 'holders':
      return [code, result.released, result.next]
    case 'sightings':
      return [code, result.recorded, result.reserved, result.ignored]
    case 'region-retired':
      return [code, result.hosts]
    case 'transaction':
      return [code, result.results.map(resultFields)]
    default:
      return unreachable(result, 'result')
  }
}

function isEntityResult(result: Result): result is EntityResult {
  return Object.hasOwn(answers, result.type)
}

function readResult(fields: FieldReader): Result {
  const code = fields.count()
  const result =
    code === resultCodes.transaction
      ? { type: 'transaction' as const, results: fields.list(readStepResult) }
      : readResultOf(code, fields)
  fields.end()
  return result
}

/** Transactions cannot nest, so corrupt data cannot cause endless recursion. */
function readStepResult(fields: FieldReader): Result {
  const result = readResultOf(fields.count(), fields)
  fields.end()
  return result
}

function readResultOf(code: number, fields: FieldReader): Result {
  if (code !== REPEATED) return readPlainResult(code, fields)
  return { ...readPlainResult(fields.count(), fields), repeated: true }
}

function readPlainResult(code: number, fields: FieldReader): Result {
  const codec = byCode.get(code)
  if (codec !== undefined)
    return { type: codec.type, [codec.name]: codec.record.read(fields) } as unknown as Result
  switch (code) {
    case resultCodes.none:
      return { type: 'none' }
    case resultCodes.allocation:
      return { type: 'allocation', allocation: readAllocation(fields) }
    case resultCodes.bulk:
      return { type: 'bulk', allocations: fields.list(readAllocation) }
    case resultCodes.slice:
      return { type: 'slice', rows: fields.count(), more: fields.boolean() }
    case resultCodes.login:
      return { type: 'login', failures: fields.count(), lockedUntilMs: fields.numberOrNull() }
    case resultCodes.preferences:
      return { type: 'preferences', updatedMs: fields.number() }
    case resultCodes.tagged:
      return { type: 'tagged', outcomes: fields.list(readTagOutcome) }
    case resultCodes.conversion:
      return {
        type: 'conversion',
        reservation: readNested(fields, inner => tablelessCodecs.reservation.read(inner)),
        network: fields.skipNull() ? null : readNested(fields, readNetwork),
        allocation: fields.skipNull() ? null : readNested(fields, readAllocation),
      }
    case resultCodes['region-retired']:
      return { type: 'region-retired', hosts: fields.count() }
    case resultCodes.holders:
      return { type: 'holders', released: fields.count(), next: fields.textOrNull() }
    case resultCodes.sightings:
      return {
        type: 'sightings',
        recorded: fields.count(),
        reserved: fields.texts(),
        ignored: fields.count(),
      }
    case resultCodes.pool:
      return {
        type: 'pool',
        network: readNested(fields, readNetwork),
        figures: readPoolFigures(fields),
      }
    case resultCodes.block:
      return {
        type: 'block',
        allocation: readNested(fields, readAllocation),
        network: readNested(fields, readNetwork),
      }
    case resultCodes['number-pool']:
      return {
        type: 'number-pool',
        pool: readNested(fields, readNumberPool),
        figures: readNumberFigures(fields),
      }
    case resultCodes.number:
      return {
        type: 'number',
        number: readNested(fields, inner => tablelessCodecs.numberClaim.read(inner)),
        pool: readNested(fields, readNumberPool),
      }
    default:
      throw new Error(`A stored outcome has the unknown result ${code}.`)
  }
}

function readNetwork(fields: FieldReader): Network {
  return storedTables.networks.read(fields)
}

function readNumberPool(fields: FieldReader): NumberPool {
  return storedTables.numberPools.read(fields)
}

function readTagOutcome(item: FieldReader): TagOutcome {
  const outcome = tablelessCodecs.tagOutcome.read(item)
  item.end()
  return outcome
}

/** Reads a nested record and checks that none of its fields is left over. */
function readNested<T>(fields: FieldReader, read: (fields: FieldReader) => T): T {
  const inner = fields.fields()
  const entity = read(inner)
  inner.end()
  return entity
}

function readPoolFigures(fields: FieldReader): PoolFigures {
  return { total: fields.bigint(), allocated: fields.bigint(), available: fields.bigint() }
}

function readNumberFigures(fields: FieldReader): NumberFigures {
  return { total: fields.count(), allocated: fields.count(), available: fields.count() }
}

function readWarnings(value: unknown): Warning[] {
  if (!Array.isArray(value) || value.length === 0)
    throw new Error('A stored outcome is damaged: it has more fields than expected.')
  return value.map(warning => readCoded<Warning>(warning, 'warning'))
}

/** Refusals and warnings are stored as plain objects: they are rare, and each has different fields. */
function readCoded<Value extends Refusal | Warning>(value: unknown, what: string): Value {
  if (typeof value !== 'object' || value === null || !('code' in value)) {
    throw new Error(`A stored outcome is damaged: its ${what} has no code.`)
  }
  return value as Value
}
