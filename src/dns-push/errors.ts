// The failures of a push, by how much of the work they stop.

/** Stops the command, because only a person can repair the cause. */
export class PushError extends Error {
  override readonly name = 'PushError'
}

/** Stops all names until the DNS server or its KDC is back. */
export class ServerUnreachableError extends Error {
  override readonly name = 'ServerUnreachableError'
}

/** Stops one name. The message is the reason that is reported for it. */
export class NameError extends Error {
  override readonly name = 'NameError'
}

/** A `NameError` whose cause lies in the name itself, so it says nothing about the other names of the zone. */
export class InvalidNameError extends NameError {}

/** The server has delegated the name, or a name above it, to other servers. */
export class ReferralError extends NameError {
  constructor(readonly delegated: string) {
    super(`the server refers to other servers for ${delegated}`)
  }
}
