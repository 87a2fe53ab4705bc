// The declarations of all commands, as a type. It is not taken from the registry, which has the rules too: every rule
// would then depend on every other.

import type { alertCommands } from './alerts/commands.js'
import type { allocationCommands } from './allocations/commands.js'
import type { catalogueCommands } from './catalogue/commands.js'
import type { clockCommands } from './clock/commands.js'
import type { memberCommands } from './cluster/commands.js'
import type { deletionCommands } from './deletion/commands.js'
import type { dhcpCommands } from './dhcp/commands.js'
import type { zoneCommands } from './dns/commands.js'
import type { failureCommands } from './failures/commands.js'
import type { holderCommands } from './holders/commands.js'
import type { identityCommands } from './identity/commands.js'
import type { importCommands } from './imports/commands.js'
import type { jobCommands } from './jobs/commands.js'
import type { networkCommands } from './networks/commands.js'
import type { reshapeCommands } from './networks/reshape-commands.js'
import type { numberCommands } from './numbers/commands.js'
import type { personalCommands } from './personal/commands.js'
import type { poolCommands } from './pools/commands.js'
import type { rangeCommands } from './ranges/commands.js'
import type { regionCommands } from './regions/commands.js'
import type { reservationCommands } from './reservations/commands.js'
import type { reversalCommands } from './reversals/commands.js'
import type { sightingCommands } from './sightings/commands.js'
import type { sourceCommands } from './sources/commands.js'
import type { accessCommands } from './teams/commands.js'
import type { transactionCommands } from './transactions/commands.js'
import type { sealingCommands, upkeepCommands } from './upkeep/commands.js'
import type { webhookCommands } from './webhooks/commands.js'

export type Descriptions = typeof alertCommands &
  typeof allocationCommands &
  typeof catalogueCommands &
  typeof clockCommands &
  typeof memberCommands &
  typeof deletionCommands &
  typeof dhcpCommands &
  typeof failureCommands &
  typeof holderCommands &
  typeof identityCommands &
  typeof importCommands &
  typeof jobCommands &
  typeof networkCommands &
  typeof reshapeCommands &
  typeof numberCommands &
  typeof personalCommands &
  typeof poolCommands &
  typeof rangeCommands &
  typeof regionCommands &
  typeof reservationCommands &
  typeof reversalCommands &
  typeof sightingCommands &
  typeof sourceCommands &
  typeof accessCommands &
  typeof transactionCommands &
  typeof upkeepCommands &
  typeof sealingCommands &
  typeof webhookCommands &
  typeof zoneCommands
