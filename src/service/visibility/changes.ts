// History, alerts, imports and webhooks for a confined caller. History is searched through the search index: walking it here
// would read every hidden change on the main thread.
import { type Alert, networkRange, overlapsCidr, parseCidr } from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import type { AlertReads, HistoryReads, Reads } from '../../store/index.js'
import { closed, closedBut, type Visibility } from './visibility.js'

type ChangeReads = HistoryReads & AlertReads & Pick<Reads, 'webhooks' | 'imports'>

export function scopedChanges(visibility: Visibility): ChangeReads {
  const refuse = closed(visibility)
  return {
    changesAfter: refuse,
    changesBefore: refuse,
    changeInScope: refuse,
    chainHead: refuse,
    revisionTimeMs: revision => visibility.whole.revisionTimeMs(revision),
    oldestRevision: () => visibility.whole.oldestRevision(),
    alert: refuse,
    alertPage: refuse,
    *alerts(filter) {
      for (const alert of visibility.whole.alerts(filter))
        yield alert && showsAlert(visibility, alert) ? alert : null
    },
    alertCount: refuse,
    openAlertPage: refuse,
    openAlertsOf: refuse,
    alertsToMail: refuse,
    // These two belong to their makers, not to a place: see `isOwnOf`.
    imports: visibility.whole.imports,
    webhooks: closedBut(visibility, {
      webhook: id => visibility.whole.webhooks.webhook(id),
      allWebhooks: () => visibility.whole.webhooks.allWebhooks(),
      attemptsAfter: (id, page) => visibility.whole.webhooks.attemptsAfter(id, page),
    }),
  }
}

/** The subject counts too, as the network may have been larger, or in another VRF, when the alert was raised. */
function showsAlert(visibility: Visibility, { vrfId, networkId, subject }: Alert): boolean {
  if (visibility.showsWholeVrf(vrfId)) return true
  const network = visibility.whole.network(networkId)
  if (network?.vrfId !== vrfId || !visibility.showsNetwork(network)) return false
  const cidr = subject.includes('/') ? parseCidr(subject) : null
  if (cidr === null) return overlapsCidr(subject, network)
  return (
    !isFailure(cidr) && visibility.showsSpan(vrfId, { family: cidr.family, ...networkRange(cidr) })
  )
}
