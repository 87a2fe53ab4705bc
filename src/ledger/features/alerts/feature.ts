// The rule of each command, and what a grant must allow for it.

import type { Feature } from '../../core/feature.js'
import { markMailed, reviewAlerts } from './alerts.js'
import { alertCommands } from './commands.js'
import { recordServing, recordTroubles } from './reported-alerts.js'
import { reviewSources } from './stopped-sources.js'

export const alerts: Feature<typeof alertCommands> = {
  commands: alertCommands,
  rules: {
    'alerts.review': [reviewAlerts],
    'alert.mailed': [markMailed],
    'alerts.troubles': [recordTroubles],
    'alerts.serving': [recordServing],
    'alerts.sources': [reviewSources],
  },
}
