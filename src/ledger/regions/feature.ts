// The rule of each command, and what a grant must allow for it.

import { createComment } from '../rules/comments.js'
import { createCountry, deleteCountry, updateCountry } from '../rules/countries.js'
import type { Feature } from '../rules/feature.js'
import { createHosts, updateHost } from '../rules/hosts.js'
import { retireRegion } from '../rules/region-retirement.js'
import { createRegion, updateRegion } from '../rules/regions.js'
import { regionCommands } from './commands.js'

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
