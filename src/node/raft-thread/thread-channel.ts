// Runs a channel between two threads. A structured clone drops an error's class and fields, such as `code`, so errors
// are taken apart and put together again.
import {
  Channel,
  type ChannelMessage,
  DataDirectoryError,
  DirectoryInUseError,
  LogDamagedError,
  LogStoreFailedError,
  RaftError,
  RefusalToVote,
} from '../../raft/index.js'

const ERROR_CLASSES: Readonly<Record<string, { readonly prototype: Error }>> = {
  DataDirectoryError,
  DirectoryInUseError,
  LogDamagedError,
  LogStoreFailedError,
  RaftError,
  RefusalToVote,
}

type PackedError = {
  readonly isPackedError: true
  readonly name: string
  readonly message: string
  readonly stack: string | undefined
  readonly fields: Readonly<Record<string, unknown>>
  readonly cause: PackedError | null
}

/** A worker, or its port to the parent. */
type Port = {
  postMessage(messages: ChannelMessage[]): void
  on(event: 'message', listener: (messages: ChannelMessage[]) => void): unknown
}

/** Only an error that is a message's first value is restored, which is where rejections and failures have theirs. */
export function channelOver(port: Port): Channel {
  const channel = new Channel(messages => port.postMessage(messages.map(withPackedError)))
  port.on('message', messages => channel.receive(messages.map(withUnpackedError)))
  return channel
}

function withPackedError(message: ChannelMessage): ChannelMessage {
  return message[2] instanceof Error ? [message[0], message[1], pack(message[2])] : message
}

function withUnpackedError(message: ChannelMessage): ChannelMessage {
  const value = message[2] as Partial<PackedError> | null | undefined
  return value?.isPackedError ? [message[0], message[1], unpack(value as PackedError)] : message
}

function pack(error: Error): PackedError {
  const isPlain = (value: unknown): boolean =>
    value === null || !['object', 'function'].includes(typeof value)
  return {
    isPackedError: true,
    name: error.name,
    message: error.message,
    stack: error.stack,
    fields: Object.fromEntries(Object.entries(error).filter(([, value]) => isPlain(value))),
    cause: error.cause instanceof Error ? pack(error.cause) : null,
  }
}

function unpack({ name, message, stack, fields, cause }: PackedError): Error {
  const error = new Error(message, cause === null ? {} : { cause: unpack(cause) })
  Object.setPrototypeOf(error, (ERROR_CLASSES[name] ?? Error).prototype)
  return Object.assign(error, fields, { stack }, name === 'Error' ? {} : { name })
}
