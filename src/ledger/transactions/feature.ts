// The rule of each command, and what a grant must allow for it.
import type { Feature } from '../rules/feature.js'
import { decideTransaction } from '../rules/transactions.js'
import { transactionCommands } from './commands.js'

export const transactions: Feature<typeof transactionCommands> = {
  commands: transactionCommands,
  rules: {
    transaction: [decideTransaction],
  },
}
