// The kinds of problem that the cluster status reports, and the severity of their alerts.
import type { AlertSeverity } from '../../ledger/index.js'

export const attentionCodes = [
  'removed',
  'two-clusters',
  'copy',
  'no-leader',
  'history-conflict',
  'damaged',
  'secret',
  'sign-in',
  'unreachable',
  'stuck',
  'link-down',
  'slow-link',
  'too-old',
  'slow-disk',
  'lagging',
  'comparison-failing',
  'change-held',
  'former-member',
  'address-unconfirmed',
  'mixed-versions',
  'upgrade-held',
  'clock',
  'disk',
  'certificate',
  'data-unconfirmed',
  'effects-off',
  'rule-failed',
  'keys-dropped',
  'dns-address',
  'non-voter-unreachable',
  'non-voter-stuck',
  'non-voter-link-down',
  'non-voter-lagging',
  'non-voter-delays-upgrade',
  'non-voter-delays-secret',
] as const

export type Attention = {
  readonly code: (typeof attentionCodes)[number]
  /** null if it concerns the whole cluster. For `two-clusters` and `former-member`, an id in the other cluster. */
  readonly nodeId: number | null
  /** Whole sentences, with the cause and the cure. */
  readonly message: string
}

/** Of the alert that an item raises if it lasts. Critical: an address may be handed out twice, or a write be lost. */
export const attentionSeverities: Readonly<Record<Attention['code'], AlertSeverity>> = {
  removed: 'high',
  'two-clusters': 'critical',
  copy: 'critical',
  'no-leader': 'critical',
  'history-conflict': 'critical',
  damaged: 'critical',
  secret: 'high',
  'sign-in': 'high',
  unreachable: 'high',
  stuck: 'high',
  'link-down': 'high',
  'slow-link': 'medium',
  'too-old': 'high',
  'slow-disk': 'high',
  lagging: 'high',
  'comparison-failing': 'high',
  'change-held': 'medium',
  'former-member': 'high',
  'address-unconfirmed': 'high',
  'mixed-versions': 'medium',
  'upgrade-held': 'medium',
  clock: 'medium',
  disk: 'high',
  certificate: 'high',
  'data-unconfirmed': 'high',
  'effects-off': 'medium',
  'rule-failed': 'high',
  'keys-dropped': 'medium',
  'dns-address': 'medium',
  'non-voter-unreachable': 'medium',
  'non-voter-stuck': 'medium',
  'non-voter-link-down': 'medium',
  'non-voter-lagging': 'medium',
  'non-voter-delays-upgrade': 'medium',
  'non-voter-delays-secret': 'medium',
}
