// Only the service reads node.env, so starting a node by hand could drop its upgrade hold by accident.
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Config } from '../../config/index.js'
import { pathExists } from '../../lib/index.js'
import { confirmOrTimeOut, type ProcessIo } from '../index.js'
import { parseVariables } from './service-unit.js'

/** Call it before the data directory is opened. @throws CommandError if the user declines */
export async function confirmHoldDrop(
  config: Config,
  configFile: string | null,
  io: ProcessIo,
): Promise<void> {
  const isDecided = config.holdsUpgrade || Boolean(io.environment.IPAM_UPGRADE_HOLD)
  if (isDecided || !io.isTerminal) return
  // If the directory is missing or damaged, the start itself handles that.
  const reason = await findHold(config.dataDirectory, configFile).catch(() => null)
  if (reason === null) return
  io.stderr(
    `warning: ${reason}, but this start does not have it. Once no node has the hold, the upgrade becomes final, and ipam downgrade can no longer roll it back. To keep the hold, start the node with IPAM_UPGRADE_HOLD=true.\n`,
  )
  await confirmOrTimeOut(io, 'Start without the upgrade hold?')
}

/** @returns the evidence that this node has a hold, or null */
async function findHold(directory: string, configFile: string | null): Promise<string | null> {
  const { isUpgradePending, lastRanWithHold } = await import('../../node/index.js')
  if (await lastRanWithHold(directory)) return 'this node last ran with the upgrade hold'
  // The directory records no hold before the new release's first start, or after `ipam downgrade`.
  const file = configFile === null ? null : join(dirname(configFile), 'node.env')
  if (file === null || !pathExists(file)) return null
  const variables = Object.fromEntries(parseVariables(readFileSync(file, 'utf8')))
  const isHeld =
    ['true', '1'].includes(variables.IPAM_UPGRADE_HOLD ?? '') && isUpgradePending(directory)
  return isHeld ? `${file} sets the upgrade hold for the service` : null
}
