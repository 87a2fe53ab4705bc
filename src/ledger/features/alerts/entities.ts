// Alerts: a network is filling up or has no free address, a lease is about to expire, an address has several MACs, a
// DHCP scope may turn clients away, webhooks or sources have stopped, or the cluster needs attention.

import { count, historyAs, maybe, number, oneOf, text, time } from '../../declarations/field.js'
import type { NameOf } from '../../declarations/name-codes.js'
import { alertKinds, severities } from '../../declarations/names.js'
import { part, type RecordOf, record } from '../../declarations/record.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'

export type AlertKind = NameOf<typeof alertKinds>
export type AlertSeverity = NameOf<typeof severities>

/** The `networkId` and `vrfId` of the alerts about the cluster and about stopped webhooks or sources. */
export const NOWHERE = 0

/** Separates the webhooks or sources in an alert's subject. */
export const NAME_SEPARATOR = ', '

/** An item of the cluster's status. Its `code` is text, so that a new one needs no new command version. */
export const troubleFields = {
  code: text,
  /** null if it concerns the whole cluster. */
  nodeId: maybe(count),
  /** The cause and the cure, in English. */
  message: text,
}
export const Trouble = record(troubleFields)
export type Trouble = RecordOf<typeof Trouble>

/** The same for as long as a trouble lasts, whatever its message says. */
export function troubleKey({ code, nodeId }: Pick<Trouble, 'code' | 'nodeId'>): string {
  return `${code} ${nodeId}`
}

/** There is at most one open alert of a kind about a network, an allocation, or a trouble of the cluster. */
export const Alert = record({
  id: count,
  kind: oneOf(alertKinds),
  severity: oneOf(severities),
  networkId: count,
  /** null for alerts about a network. */
  allocationId: maybe(count),
  /** The network's CIDR, or the allocation's addresses as text. */
  subject: text,
  /**
   * The measured value, by `kind`. utilization, full: hundredths of a percent allocated; expiry: the expiry time in ms since 1970;
   * conflict: the number of MACs; those of a scope: hundredths of a percent of its ranges that are taken.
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
  /** Left out of history for the default VRF, to match older history. */
  vrfId: historyAs('vrf_id', count, id => (id === DEFAULT_VRF_ID ? undefined : id)),
  /** null unless the kind is `cluster`. */
  trouble: maybe(part(Trouble)),
})
export type Alert = RecordOf<typeof Alert>
