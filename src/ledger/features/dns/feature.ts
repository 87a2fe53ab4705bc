// The rule of each command, and what a grant must allow for it.

import type { Feature } from '../../core/feature.js'
import { zoneCommands } from './commands.js'
import { createRecord, deleteRecord, updateRecord } from './dns-records.js'
import { ofZone } from './grants.js'
import { applyUpdate } from './updates/apply-update.js'
import { createZoneKey, deleteZoneKey, revokeZoneKey, shareZoneKey } from './updates/zone-keys.js'
import { createZone, deleteZone, updateZone } from './zones.js'

export const zones: Feature<typeof zoneCommands> = {
  commands: zoneCommands,
  rules: {
    'zone.create': [createZone],
    'zone.update': [updateZone],
    'zone.delete': [deleteZone],
    'record.create': [createRecord, 'manage', ofZone],
    'record.update': [updateRecord, 'manage', ofZone],
    'record.delete': [deleteRecord, 'manage', ofZone],
    'zone-key.create': [createZoneKey, 'manage', ofZone],
    'zone-key.share': [shareZoneKey, 'manage', ofZone],
    'zone-key.revoke': [revokeZoneKey, 'manage', ofZone],
    'zone-key.delete': [deleteZoneKey, 'manage', ofZone],
    'record.apply': [applyUpdate],
  },
}
