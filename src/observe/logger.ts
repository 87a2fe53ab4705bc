// The process logger: one JSON line per event on standard error, with a constant message and structured fields.
import { type Logger, pino, stdSerializers, stdTimeFunctions } from 'pino'
import { standardError } from './line-output.js'

export type LogLevel = 'debug' | 'info' | 'warn' | 'error'

/** Fields that are redacted from the log. */
const secretPaths = [
  'secret',
  'password',
  'token',
  '*.secret',
  '*.password',
  '*.token',
  '*.authorization',
]

export function createLogger(options: {
  readonly level: LogLevel
  readonly nodeId: number
}): Logger {
  return pino(
    {
      level: options.level,
      base: { node: options.nodeId },
      timestamp: stdTimeFunctions.isoTime,
      formatters: { level: label => ({ level: label }) },
      // Errors have no enumerable fields, so without a serializer they would appear as {}. `second` is the key for an
      // error that occurred while handling `error`.
      serializers: { error: stdSerializers.err, second: stdSerializers.err },
      redact: { paths: secretPaths, censor: '[secret]' },
    },
    standardError,
  )
}
