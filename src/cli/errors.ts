// Command errors, each with a one-sentence message and an exit code.
import { constants } from 'node:os'

export const exitCodes = {
  done: 0,
  refused: 1,
  usage: 2,
  unreachable: 3,
  /** An accepted operation did not complete: a membership change timed out, or an import stopped partway. */
  unfinished: 4,
  /** `import --check` found that the address plan differs from the listing. */
  differs: 5,
  interrupted: 130,
} as const

export class CommandError extends Error {
  override readonly name: string = 'CommandError'
  constructor(
    message: string,
    readonly exitCode: number,
  ) {
    super(message)
  }
}

/** Ctrl-C at a prompt; the command exits as if killed by SIGINT. */
export class InterruptedError extends CommandError {
  override readonly name = 'InterruptedError'
  constructor() {
    super('interrupted', exitCodes.interrupted)
  }
}

/** The command line is invalid. */
export class UsageError extends CommandError {
  override readonly name = 'UsageError'
  constructor(message: string) {
    super(message, exitCodes.usage)
  }
}

/** Node has no words for some errors of disks, such as ESTALE and EDQUOT, and gives only their number. */
export function nameSystemErrors(message: string): string {
  return message.replace(
    /Unknown system error -(\d+)(?:: Unknown system error -\d+)?/g,
    (text, number) =>
      Object.entries(constants.errno).find(([, value]) => value === Number(number))?.[0] ?? text,
  )
}
