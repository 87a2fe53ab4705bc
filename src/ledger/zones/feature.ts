// The rule of each command, and what a grant must allow for it.

import { createRecord, deleteRecord } from '../rules/dns-records.js'
import type { Feature } from '../rules/feature.js'
import { createZone, deleteZone, updateZone } from '../rules/zones.js'
import { zoneCommands } from './commands.js'
import { ofZone } from './grants.js'

export const zones: Feature<typeof zoneCommands> = {
  commands: zoneCommands,
  rules: {
    'zone.create': [createZone],
    'zone.update': [updateZone],
    'zone.delete': [deleteZone],
    'record.create': [createRecord, 'manage', ofZone],
    'record.delete': [deleteRecord, 'manage', ofZone],
  },
}
