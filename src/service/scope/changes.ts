// History, alerts, webhooks and imports as a confined caller sees them.
import type { AlertReads, HistoryReads, Reads } from '../../store/index.js'
import { closed, closedBut, type Sight } from './sight.js'

type ChangeReads = HistoryReads & AlertReads & Pick<Reads, 'webhooks' | 'imports'>

export function scopedChanges(sight: Sight): ChangeReads {
  const refuse = closed(sight)
  return {
    revisionTimeMs: revision => sight.whole.revisionTimeMs(revision),
    changesAfter: refuse,
    changesBefore: refuse,
    oldestRevision: refuse,
    chainHead: refuse,
    alert: refuse,
    alertPage: refuse,
    alertCount: refuse,
    openAlertPage: refuse,
    alertsToMail: refuse,
    webhooks: closedBut(sight, {}),
    imports: closedBut(sight, {}),
  }
}
