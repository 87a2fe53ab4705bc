// The rule of each command, and what a grant must allow for it.
import type { Feature } from '../../core/feature.js'
import { transactionCommands } from './commands.js'
import { decideTransaction } from './transactions.js'

export const transactions: Feature<typeof transactionCommands> = {
  commands: transactionCommands,
  rules: {
    transaction: [decideTransaction],
  },
}
