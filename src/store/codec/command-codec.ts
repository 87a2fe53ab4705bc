// Encodes commands as compact arrays: a code, then the fields in a fixed order. Codes are never reused: changing the
// fields takes a new code, and the old one stays readable as long as a log may contain it.

import {
  type AddMemberCommand,
  type BulkCommand,
  type Command,
  type CreateAllocationCommand,
  commandTable,
  isStepType,
  maybe,
  NetworkChoice,
  type PruneScanRange,
  type ReleaseAllocationCommand,
  type TransactionStep,
  text,
} from '../../ledger/index.js'
import { unreachable } from '../../lib/index.js'
import { RecordCodec } from '../records/record-codec.js'
import { packFacts, readFacts, updatePacker } from './allocation-facts.js'
import {
  type DescribedCommand,
  isDescribed,
  packDescribed,
  readDescribed,
} from './described-commands.js'
import { FieldReader } from './field-reader.js'
import { joinStep, splitStep } from './transaction-steps.js'

/** The old form of `prune`, without maximum row counts. */
const PRUNE_WITHOUT_LIMITS = 13
/** A forced `member.remove`. */
const REMOVE_FORCED = 19
/** `member.add` of a node at the same address as the one that it replaces. */
const ADD_IN_PLACE = 171
/** `allocation.create`, `allocation.release` and `allocation.update` with `force`. */
const CREATE_FORCED = 270
const RELEASE_FORCED = 271
const UPDATE_FORCED = 269

/** `allocation.create` with `permanent`, and with both `permanent` and `force`. */
const CREATE_PERMANENT = 298
const CREATE_PERMANENT_FORCED = 299

const types = new Map<number, Command['type']>(
  Object.entries(commandTable).map(([type, { code }]) => [code, type as Command['type']]),
)
  .set(CREATE_FORCED, 'allocation.create')
  .set(CREATE_PERMANENT, 'allocation.create')
  .set(CREATE_PERMANENT_FORCED, 'allocation.create')
  .set(RELEASE_FORCED, 'allocation.release')
  .set(UPDATE_FORCED, 'allocation.update')

function withFlags<C extends Command>(code: number, command: C): C {
  if (code === CREATE_PERMANENT) return { ...command, permanent: true }
  if (code === CREATE_PERMANENT_FORCED) return { ...command, permanent: true, force: true }
  const isForced = code === CREATE_FORCED || code === RELEASE_FORCED || code === UPDATE_FORCED
  return isForced ? { ...command, force: true } : command
}

/** Which addresses an allocation asks for: a count, one IP, a prefix length or a range. */
type CreatePlace = CreateAllocationCommand['place']
const placeCodes = {
  count: 0,
  ip: 1,
  prefixLength: 2,
  range: 3,
  rangeId: 4,
  inVrf: 5,
  inVrfOrOutside: 6,
} as const

/** Encodes the fields that an update sets, in two parts: hostname, description and tags; then the facts. */
const allocationUpdate = updatePacker(maybe(text))

const networkChoice = new RecordCodec(NetworkChoice)

export function encodeCommand(command: Command): unknown[] {
  const { code } = commandTable[command.type]
  if (isDescribedCommand(command)) return [code, ...packDescribed(command)]
  switch (command.type) {
    case 'genesis': {
      const members = command.members.map(member => [
        member.nodeId,
        member.raftAddress,
        member.apiAddress,
        member.dataUuid,
      ])
      return [code, command.clusterId, command.clusterUuid, members]
    }
    case 'effects.switch':
      return [code, command.on ? 1 : 0]
    case 'member.add': {
      const { nodeId, raftAddress, apiAddress, replaces, inPlace, voting } = command
      const fields = [inPlace ? ADD_IN_PLACE : code, nodeId, raftAddress, apiAddress, replaces]
      return voting === undefined ? fields : [...fields, voting]
    }
    case 'member.remove':
      return [command.forced === true ? REMOVE_FORCED : code, command.nodeId]
    case 'allocation.update': {
      const [basicFields, facts] = allocationUpdate.pack(command.set)
      const first = command.force ? UPDATE_FORCED : code
      return [
        first,
        command.id,
        command.ifRevision,
        basicFields,
        ...(facts === null ? [] : [facts]),
      ]
    }
    case 'allocation.release': {
      const { id, ifRevision, reason, hold, force, holder } = command
      const first = force ? RELEASE_FORCED : code
      if (holder !== undefined) return [first, id, ifRevision, reason ?? null, hold ?? null, holder]
      if (hold !== undefined) return [first, id, ifRevision, reason ?? null, hold]
      return [first, id, ifRevision, ...(reason === undefined ? [] : [reason])]
    }
    case 'allocation.create': {
      const { networkId, place, hostname, description, tags, ttlMs, facts, holder } = command
      const fields = [networkId, ...encodePlace(place), hostname, description, tags, ttlMs]
      let first = command.force ? CREATE_FORCED : code
      if (command.permanent) first = command.force ? CREATE_PERMANENT_FORCED : CREATE_PERMANENT
      if (command.among !== undefined)
        return [
          first,
          ...fields,
          facts ? packFacts(facts) : null,
          holder ?? null,
          ...networkChoice.pack(command.among),
        ]
      if (holder !== undefined) return [first, ...fields, facts ? packFacts(facts) : null, holder]
      return [first, ...fields, ...(facts === undefined ? [] : [packFacts(facts)])]
    }
    case 'bulk':
      return [code, command.steps.map(encodeCommand)]
    case 'transaction':
      return [
        code,
        command.steps.map(encodeStep),
        ...(command.undoes === undefined ? [] : [command.undoes]),
        ...(command.stepRevisions === undefined ? [] : [command.stepRevisions]),
      ]
    case 'prune':
      return [
        code,
        command.changesBeforeMs,
        command.changesMax,
        command.idempotencyBeforeMs,
        command.idempotencyMax,
        command.rowsMax,
        ...(command.past === undefined ? [] : pastFields(command.past)),
      ]
    default:
      return unreachable(command, 'command')
  }
}

/** @throws a readable error if `values` is not valid output of `encodeCommand` */
export function decodeCommand(values: unknown): Command {
  const fields = new FieldReader(values, 'A command')
  // `count()` reads the next field as a non-negative integer.
  const code = fields.count()
  const type = types.get(code)
  let command: Command
  if (type !== undefined) command = withFlags(code, readCommand(type, fields))
  else if (code === PRUNE_WITHOUT_LIMITS) command = readPruneWithoutLimits(fields)
  else if (code === REMOVE_FORCED)
    command = { type: 'member.remove', nodeId: fields.count(), forced: true }
  else if (code === ADD_IN_PLACE) command = { ...readAddMember(fields), inPlace: true }
  else throw new Error(`A command has the unknown code ${code}.`)
  fields.end()
  return command
}

function readAddMember(fields: FieldReader): AddMemberCommand {
  return {
    type: 'member.add',
    nodeId: fields.count(),
    raftAddress: fields.text(),
    apiAddress: fields.text(),
    replaces: fields.numberOrNull(),
    ...(fields.hasMore() && { voting: fields.boolean() }),
  }
}

function readCommand(type: Command['type'], fields: FieldReader): Command {
  if (isDescribed(type)) return readDescribed(type, fields)
  switch (type) {
    case 'genesis':
      return {
        type,
        clusterId: fields.number(),
        clusterUuid: fields.text(),
        members: fields.list(readMember),
      }
    case 'effects.switch':
      return { type, on: fields.count() === 1 }
    case 'member.add':
      return readAddMember(fields)
    case 'member.remove':
      return { type, nodeId: fields.count() }
    case 'allocation.update':
      return { type, ...readTarget(fields), set: allocationUpdate.read(fields) }
    case 'allocation.release':
      return readReleaseAllocation(fields)
    case 'allocation.create':
      return readCreateAllocation(fields)
    case 'bulk':
      return { type, steps: readSteps(fields) }
    case 'transaction':
      return {
        type,
        steps: fields.list(readStep),
        ...(fields.hasMore() && { undoes: fields.count() }),
        ...(fields.hasMore() && { stepRevisions: fields.numbers() }),
      }
    case 'prune':
      return readPrune(fields)
    default:
      return unreachable(type, 'command type')
  }
}

/** A `PruneScanRange` selects the released, expired and cancelled items that `prune` deletes. */
function pastFields({ fromRevision, fromId, beforeRevision }: PruneScanRange): number[] {
  return [fromRevision, fromId, beforeRevision]
}

function readPrune(fields: FieldReader): Command {
  const command = {
    type: 'prune' as const,
    changesBeforeMs: fields.number(),
    changesMax: fields.numberOrNull(),
    idempotencyBeforeMs: fields.number(),
    idempotencyMax: fields.numberOrNull(),
    rowsMax: fields.number(),
  }
  if (!fields.hasMore()) return command
  const [fromRevision, fromId] = [fields.number(), fields.number()]
  return { ...command, past: { fromRevision, fromId, beforeRevision: fields.number() } }
}

function readPruneWithoutLimits(fields: FieldReader): Command {
  return {
    type: 'prune',
    changesBeforeMs: fields.number(),
    changesMax: null,
    idempotencyBeforeMs: fields.number(),
    idempotencyMax: null,
    rowsMax: fields.number(),
  }
}

function readTarget(fields: FieldReader): {
  readonly id: number
  readonly ifRevision: number | null
} {
  return { id: fields.number(), ifRevision: fields.numberOrNull() }
}

function readMember(fields: FieldReader) {
  const member = {
    nodeId: fields.count(),
    raftAddress: fields.text(),
    apiAddress: fields.text(),
    dataUuid: fields.text(),
  }
  fields.end()
  return member
}

function readCreateAllocation(fields: FieldReader): CreateAllocationCommand {
  const command = {
    type: 'allocation.create' as const,
    networkId: fields.number(),
    place: readPlace(fields),
    hostname: fields.textOrNull(),
    description: fields.textOrNull(),
    tags: fields.texts(),
    ttlMs: fields.numberOrNull(),
  }
  if (!fields.hasMore()) return command
  const facts = fields.skipNull() ? null : { facts: readFacts(fields) }
  if (facts !== null && !fields.hasMore()) return { ...command, ...facts }
  const holder = fields.textOrNull()
  if (holder !== null && !fields.hasMore()) return { ...command, ...facts, holder }
  return {
    ...command,
    ...facts,
    ...(holder !== null && { holder }),
    among: networkChoice.read(fields),
  }
}

function isDescribedCommand(command: Command): command is DescribedCommand {
  return isDescribed(command.type)
}

/** `hold` comes after the reason. It is false, or null if only the holder follows. */
function readReleaseAllocation(fields: FieldReader): ReleaseAllocationCommand {
  const command = { type: 'allocation.release' as const, ...readTarget(fields) }
  if (!fields.hasMore()) return command
  const reason = fields.textOrNull()
  if (reason !== null && !fields.hasMore()) return { ...command, reason }
  const withReason = reason === null ? command : { ...command, reason }
  if (fields.skipNull()) return { ...withReason, holder: fields.text() }
  if (fields.boolean()) throw new Error('An allocation.release command is damaged: it has a hold.')
  return { ...withReason, hold: false, ...(fields.hasMore() && { holder: fields.text() }) }
}

function encodePlace(place: CreatePlace): [number, number | string | readonly string[]] {
  if ('count' in place) return [placeCodes.count, place.count]
  if ('ip' in place) return [placeCodes.ip, place.ip]
  if ('first' in place) return [placeCodes.range, `${place.first}-${place.last}`]
  if ('rangeId' in place) return [placeCodes.rangeId, place.rangeId]
  if ('address' in place)
    return [
      place.outside ? placeCodes.inVrfOrOutside : placeCodes.inVrf,
      [place.vrf, place.address],
    ]
  return [placeCodes.prefixLength, place.prefixLength]
}

function readPlace(fields: FieldReader): CreatePlace {
  const code = fields.count()
  if (code === placeCodes.count) return { count: fields.number() }
  if (code === placeCodes.ip) return { ip: fields.text() }
  if (code === placeCodes.prefixLength) return { prefixLength: fields.number() }
  if (code === placeCodes.range) {
    const [first = '', last = ''] = fields.text().split('-')
    return { first, last }
  }
  if (code === placeCodes.rangeId) return { rangeId: fields.number() }
  if (code === placeCodes.inVrf || code === placeCodes.inVrfOrOutside) {
    const [vrf = '', address = ''] = fields.texts()
    return { vrf, address, outside: code === placeCodes.inVrfOrOutside }
  }
  throw new Error(`An allocation.create command is damaged: it has the unknown place ${code}.`)
}

function readSteps(fields: FieldReader): BulkCommand['steps'] {
  return fields.list(step => {
    const code = step.count()
    const type = types.get(code)
    let command: CreateAllocationCommand | ReleaseAllocationCommand
    if (type === 'allocation.create') command = readCreateAllocation(step)
    else if (type === 'allocation.release') command = readReleaseAllocation(step)
    else throw new Error(`A bulk command is damaged: code ${code} is not a step.`)
    step.end()
    return withFlags(code, command)
  })
}

/** `reference` is the index of the earlier step whose result this step uses, or null. */
function encodeStep(step: TransactionStep): unknown[] {
  const { command, reference } = splitStep(step)
  return [encodeCommand(command), reference]
}

/** Checks the type first, so corrupt data cannot cause endless recursion through nested transactions. */
function readStep(step: FieldReader): TransactionStep {
  const values = step.raw()
  const code = new FieldReader(values, 'A step of a transaction').count()
  const type = types.get(code)
  if (type === undefined || !isStepType(type)) {
    throw new Error(`A transaction is damaged: code ${code} is not a step.`)
  }
  const joined = joinStep({ command: decodeCommand(values), reference: readReference(step) })
  step.end()
  return joined
}

function readReference(step: FieldReader): number | null {
  const reference = step.numberOrNull()
  if (reference === null || (Number.isSafeInteger(reference) && reference >= 0)) return reference
  throw new Error(`A transaction is damaged: there is no step ${reference}.`)
}
