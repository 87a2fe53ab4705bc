// The rule of each command, and what a grant must allow for it.

import type { Feature } from '../../core/feature.js'
import { regionCommands } from './commands.js'
import { createComment } from './comments.js'
import { createCountry, deleteCountry, updateCountry } from './countries.js'
import { createHosts, updateHost } from './hosts.js'
import { retireRegion } from './region-retirement.js'
import { createRegion, updateRegion } from './regions.js'

export const regions: Feature<typeof regionCommands> = {
  commands: regionCommands,
  rules: {
    'country.create': [createCountry],
    'country.update': [updateCountry],
    'country.delete': [deleteCountry],
    'region.create': [createRegion],
    'region.update': [updateRegion],
    'region.retire': [retireRegion],
    'hosts.create': [createHosts],
    'host.update': [updateHost],
    'comment.create': [createComment],
  },
}
