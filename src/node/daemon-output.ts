// What a running node prints beside its log. An output that cannot be written does not end the node.
import type { Config } from '../config/index.js'
import { createLogger, standardError, standardOutput } from '../observe/index.js'
import { RESET_FILE } from './admin-reset.js'

export type DaemonOutput = {
  readonly stdout: (text: string) => void
  readonly stderr: (text: string) => void
  /** Like `stdout`, for text that exists nowhere else. It is never dropped. */
  readonly print: (text: string) => void
}

export function daemonOutput({ logLevel, nodeId }: Config): DaemonOutput {
  return {
    stdout: text => standardOutput.write(text),
    stderr: text => standardError.write(text),
    print(text) {
      if (standardOutput.writeOrKeep(text)) return
      createLogger({ level: logLevel, nodeId }).error(
        {},
        `standard output cannot be written. What it must show is printed once it can. If that is the first password of admin and the node stops before, put a new one into the file ${RESET_FILE} in its data directory`,
      )
    },
  }
}
