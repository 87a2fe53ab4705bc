// The part of the logger that the program uses. Log a constant sentence and an object, never a secret.

export type Log = {
  debug(fields: object, message: string): void
  info(fields: object, message: string): void
  warn(fields: object, message: string): void
  error(fields: object, message: string): void
}
