// Converts the steps of a multi-command transaction to plain commands. A field that refers to the result of an earlier
// step is left empty, and that step's index is stored next to the command. Each kind of step has at most one such
// field.
import {
  type Command,
  isStepType,
  type StepReference,
  type TransactionStep,
} from '../../ledger/index.js'

/** `reference` is the index of the earlier step referred to, if any. */
export type SplitStep = { readonly command: Command; readonly reference: number | null }

export function splitStep(step: TransactionStep): SplitStep {
  switch (step.type) {
    case 'network.create': {
      const { place } = step
      if ('cidr' in place) {
        const { value, reference } = split(place.cidr, '')
        return { command: { ...step, place: { cidr: value } }, reference }
      }
      const { value, reference } = split(place.parentId, 0)
      return { command: { ...step, place: { ...place, parentId: value } }, reference }
    }
    case 'allocation.create': {
      const { place } = step
      if ('rangeId' in place) {
        // The range tells the network, so `networkId` is not read.
        const { value, reference } = split(place.rangeId, 0)
        const networkId = split(step.networkId, 0).value
        return { command: { ...step, networkId, place: { rangeId: value } }, reference }
      }
      const { value, reference } = split(step.networkId, 0)
      return { command: { ...step, networkId: value, place }, reference }
    }
    case 'range.create': {
      if (step.networkId === null) return { command: { ...step, networkId: null }, reference: null }
      const { value, reference } = split(step.networkId, 0)
      return { command: { ...step, networkId: value }, reference }
    }
    case 'reservation.add': {
      const { value, reference } = split(step.networkId, 0)
      return { command: { ...step, networkId: value }, reference }
    }
    case 'subnet.update':
    case 'allocation.release': {
      const { value, reference } = split(step.id, 0)
      return { command: { ...step, id: value }, reference }
    }
    case 'pool.create': {
      const { value, reference } = split(step.cidr, '')
      return { command: { ...step, cidr: value }, reference }
    }
    case 'block.allocate': {
      const { value, reference } = split(step.pool, '')
      return { command: { ...step, pool: value }, reference }
    }
    case 'number.allocate': {
      const { value, reference } = split(step.pool, '')
      return { command: { ...step, pool: value }, reference }
    }
    default:
      return { command: step, reference: null }
  }
}

/** The inverse of `splitStep`. @throws a readable error if the command is not a step or takes no reference */
export function joinStep({ command, reference }: SplitStep): TransactionStep {
  if (!isStep(command)) throw new Error(`A transaction is damaged: ${command.type} is not a step.`)
  if (reference === null) return command
  const earlierStep: StepReference = { step: reference }
  switch (command.type) {
    case 'network.create': {
      const { place } = command
      return 'cidr' in place
        ? { ...command, place: { cidr: earlierStep } }
        : { ...command, place: { ...place, parentId: earlierStep } }
    }
    case 'allocation.create':
      return 'rangeId' in command.place
        ? { ...command, place: { rangeId: earlierStep } }
        : { ...command, networkId: earlierStep }
    case 'range.create':
    case 'reservation.add':
      return { ...command, networkId: earlierStep }
    case 'subnet.update':
    case 'allocation.release':
      return { ...command, id: earlierStep }
    case 'pool.create':
      return { ...command, cidr: earlierStep }
    case 'block.allocate':
      return { ...command, pool: earlierStep }
    case 'number.allocate':
      return { ...command, pool: earlierStep }
    default:
      throw new Error(`A transaction is damaged: a ${command.type} names no earlier step.`)
  }
}

type StepCommand = Extract<Command, { readonly type: TransactionStep['type'] }>

function isStep(command: Command): command is StepCommand {
  return isStepType(command.type)
}

function split<T extends string | number>(
  field: T | StepReference,
  placeholder: T,
): { readonly value: T; readonly reference: number | null } {
  return typeof field === 'object'
    ? { value: placeholder, reference: field.step }
    : { value: field, reference: null }
}
