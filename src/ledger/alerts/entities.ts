// Alerts: a network is filling up, a lease is about to expire, or an address has several MACs.

import { count, maybe, number, oneOf, text, time } from '../records/field.js'
import type { NameOf } from '../records/name-codes.js'
import { alertKinds, severities } from '../records/names.js'
import { type RecordOf, record } from '../records/record.js'

export type AlertKind = NameOf<typeof alertKinds>
export type AlertSeverity = NameOf<typeof severities>

/** There is at most one open alert of a kind about a network, or about an allocation. */
export const Alert = record({
  id: count,
  kind: oneOf(alertKinds),
  severity: oneOf(severities),
  networkId: count,
  /** null for utilization alerts. */
  allocationId: maybe(count),
  /** The network's CIDR, or the allocation's addresses as text. */
  subject: text,
  /**
   * The measured value, by `kind`. utilization: hundredths of a percent; expiry: the expiry time in ms since 1970;
   * conflict: the number of MACs.
   */
  figure: number,
  raisedMs: time,
  /** null while it is open. */
  resolvedMs: maybe(time),
  /** Mails due so far: one when raised and one per rise in severity, if there was a recipient at the time. */
  mails: count,
  /** How many of these were sent. */
  mailed: count,
  revision: count,
})
export type Alert = RecordOf<typeof Alert>
