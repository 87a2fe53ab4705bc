// History, alerts, imports and webhooks for a confined caller. History is searched through the finder: walking it here
// would read every hidden change on the main thread.
import { type Alert, networkRange, overlapsCidr, parseCidr } from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import type { AlertReads, HistoryReads, Reads } from '../../store/index.js'
import { closed, closedBut, type Sight } from './visibility.js'

type ChangeReads = HistoryReads & AlertReads & Pick<Reads, 'webhooks' | 'imports'>

export function scopedChanges(sight: Sight): ChangeReads {
  const refuse = closed(sight)
  return {
    changesAfter: refuse,
    changesBefore: refuse,
    changeInScope: refuse,
    chainHead: refuse,
    revisionTimeMs: revision => sight.whole.revisionTimeMs(revision),
    oldestRevision: () => sight.whole.oldestRevision(),
    alert: refuse,
    alertPage: refuse,
    *alerts(filter) {
      for (const alert of sight.whole.alerts(filter))
        yield alert && showsAlert(sight, alert) ? alert : null
    },
    alertCount: refuse,
    openAlertPage: refuse,
    openAlertsOf: refuse,
    alertsToMail: refuse,
    // These two belong to their makers, not to a place: see `isOwnOf`.
    imports: sight.whole.imports,
    webhooks: closedBut(sight, {
      webhook: id => sight.whole.webhooks.webhook(id),
      allWebhooks: () => sight.whole.webhooks.allWebhooks(),
      attemptsAfter: (id, page) => sight.whole.webhooks.attemptsAfter(id, page),
    }),
  }
}

/** The subject counts too, as the network may have been larger, or in another VRF, when the alert was raised. */
function showsAlert(sight: Sight, { vrfId, networkId, subject }: Alert): boolean {
  if (sight.showsWholeVrf(vrfId)) return true
  const network = sight.whole.network(networkId)
  if (network?.vrfId !== vrfId || !sight.showsNetwork(network)) return false
  const cidr = subject.includes('/') ? parseCidr(subject) : null
  if (cidr === null) return overlapsCidr(subject, network)
  return !isFailure(cidr) && sight.showsSpan(vrfId, { family: cidr.family, ...networkRange(cidr) })
}
