// Messages between gateways: commands forwarded to the leader, and the leader's refusals. There is no message for
// success, because a node learns a command's outcome by applying the command itself.
import { FRAME_LIST_MAX, isCount, isCounts, packr, unpackFrame } from './frame-fields.js'

/** Maximum commands per frame, to bound the burst after an election. */
export const FORWARD_COMMANDS_MAX = FRAME_LIST_MAX
/** Maximum command bytes per frame, far below the link's limit. A larger command gets its own frame. */
export const FORWARD_BYTES_MAX = 1 << 20

const FORWARD = 1
const REFUSED = 2

/** `sequence` is the forwarding node's number for the request; a refusal refers to it. */
export type ForwardedCommand = { readonly sequence: number; readonly bytes: Uint8Array }

/**
 * `unreadable` means that the leader cannot decode the command. `too-new` means that the leader can, but that some
 * member may not support its version. In the log, such a command would halt the nodes that cannot apply it.
 */
const refusalReasons = ['not-leader', 'overloaded', 'unreadable', 'too-new'] as const
export type RefusalReason = (typeof refusalReasons)[number]

/** `start` counts the forwarding node's process starts, so that it can ignore replies meant for an earlier run. */
export type ForwardFrame =
  | {
      readonly type: 'forward'
      readonly start: number
      readonly commands: readonly ForwardedCommand[]
    }
  | {
      readonly type: 'refused'
      readonly start: number
      readonly reason: RefusalReason
      readonly sequences: readonly number[]
    }

/** Splits commands, in order, into frames. */
export function splitIntoFrames<C extends ForwardedCommand>(commands: readonly C[]): C[][] {
  const frames: C[][] = []
  let frame: C[] = []
  let bytes = 0
  for (const command of commands) {
    const isFull = bytes + command.bytes.length > FORWARD_BYTES_MAX
    if (frame.length === FORWARD_COMMANDS_MAX || (isFull && frame.length > 0)) {
      frames.push(frame)
      frame = []
      bytes = 0
    }
    frame.push(command)
    bytes += command.bytes.length
  }
  if (frame.length > 0) frames.push(frame)
  return frames
}

export function encodeForwardFrame(frame: ForwardFrame): Uint8Array {
  return frame.type === 'forward'
    ? packr.pack([
        FORWARD,
        frame.start,
        frame.commands.map(command => command.sequence),
        frame.commands.map(command => command.bytes),
      ])
    : packr.pack([REFUSED, frame.start, frame.reason, frame.sequences])
}

/** A small number is its own byte, after that of the array. So other frames are told apart without being unpacked. */
export function isForwardedCommands(frame: Uint8Array): boolean {
  return frame[1] === FORWARD
}

/** @returns null if the bytes are not a valid forward or refusal frame */
export function decodeForwardFrame(bytes: Uint8Array): ForwardFrame | null {
  const fields = unpackFrame(bytes)
  if (fields === null) return null
  const [type, start, third, fourth] = fields
  if (!isCount(start)) return null
  if (type === FORWARD) return decodeForward(start, third, fourth)
  if (type !== REFUSED || !isCounts(fourth)) return null
  const reason = refusalReasons.find(candidate => candidate === third)
  return reason === undefined ? null : { type: 'refused', start, reason, sequences: fourth }
}

function decodeForward(start: number, sequences: unknown, payloads: unknown): ForwardFrame | null {
  if (!isCounts(sequences) || !Array.isArray(payloads)) return null
  if (payloads.length !== sequences.length) return null
  const commands: ForwardedCommand[] = []
  for (const [position, sequence] of sequences.entries()) {
    const bytes: unknown = payloads[position]
    if (!(bytes instanceof Uint8Array)) return null
    commands.push({ sequence, bytes })
  }
  return { type: 'forward', start, commands }
}
