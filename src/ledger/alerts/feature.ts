// The rule of each command, and what a grant must allow for it.

import { markMailed, reviewAlerts } from '../rules/alerts.js'
import type { Feature } from '../rules/feature.js'
import { alertCommands } from './commands.js'

export const alerts: Feature<typeof alertCommands> = {
  commands: alertCommands,
  rules: {
    'alerts.review': [reviewAlerts],
    'alert.mailed': [markMailed],
  },
}
