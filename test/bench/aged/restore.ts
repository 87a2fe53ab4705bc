// The cost of `ipam restore`, which includes the check of the backup.
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { type Cost, formatCost, measureCommand, printResult, type Run } from './costs.js'
import type { Histories } from './histories.js'

export async function measureRestore(histories: Histories, run: Run): Promise<Cost> {
  const file = await histories.backup(run.changes)
  const secret = join(await histories.directory(run.changes), 'secret')
  const cost = await histories.withCopy(null, data =>
    measureCommand(run.build, ['restore', file, '--data-dir', data, '--old-secret-file', secret]),
  )
  printResult(run, `${formatCost(cost)}, backup of ${Math.round(statSync(file).size / 2 ** 20)} MB`)
  return cost
}
