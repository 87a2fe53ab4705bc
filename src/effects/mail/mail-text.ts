// The text of an alert mail, in the cluster's language.
import {
  type Alert,
  type AlertKind,
  type AlertSeverity,
  DEFAULT_VRF_ID,
  NOWHERE,
  type Settings,
} from '../../ledger/index.js'

export type MailLocale = 'en' | 'zh'

export type Mail = {
  readonly from: string
  readonly to: string
  /** The same whenever this mail is sent again, by any node. */
  readonly messageId: string
  readonly dateMs: number
  readonly subject: string
  readonly text: string
  readonly headers: Readonly<Record<string, string>>
}

/** The sender and recipient, once a recipient is configured. */
export type MailSettings = Pick<Settings, 'smtpFrom'> & { readonly alertEmail: string }

export type MailContext = {
  readonly settings: MailSettings
  readonly clusterUuid: string
  /** The name of the alert's VRF. */
  readonly vrfName: string
  readonly locale: MailLocale
  /** The cluster's current time, as this node's own clock may be hours off. */
  readonly nowMs: number
  /** For `scope-unserved`: the CIDRs of the other such scopes, most of which get no mail of their own. */
  readonly alsoUnserved?: readonly string[]
}

/**
 * In `sentences`, the meaning of an alert's `figure` depends on its kind: the utilization in hundredths of a percent,
 * the expiry time, or the number of conflicting MAC addresses.
 */
type Translation = {
  readonly severities: Readonly<Record<AlertSeverity, string>>
  readonly kinds: Readonly<Record<AlertKind, string>>
  readonly labels: Readonly<
    Record<'severity' | 'kind' | 'subject' | 'raised' | 'resolved' | 'cluster', string>
  >
  readonly sentences: Readonly<Record<AlertKind, (alert: Alert) => string>>
  readonly unservedAdvice: string
  readonly alsoUnserved: string
  readonly resolvedNote: string
  readonly closing: string
}

const SCOPES_LISTED_MAX = 50

const english: Translation = {
  severities: { low: 'Low', medium: 'Medium', high: 'High', critical: 'Critical' },
  kinds: {
    utilization: 'utilization',
    expiry: 'expiry',
    conflict: 'conflict',
    full: 'full',
    'scope-full': 'DHCP scope full',
    'scope-unsure': 'DHCP scope unsure',
    'scope-all-answer': 'DHCP probing',
    'webhook-stopped': 'webhook stopped',
    'scope-unserved': 'DHCP scope not served',
    cluster: 'cluster',
    'source-stopped': 'source stopped',
  },
  labels: {
    severity: 'Severity',
    kind: 'Kind',
    subject: 'Subject',
    raised: 'Raised',
    resolved: 'Resolved',
    cluster: 'Cluster',
  },
  sentences: {
    utilization: ({ subject, figure }) => `${subject} is ${percent(figure)} full`,
    expiry: ({ subject, figure }) => `the lease of ${subject} ends at ${timeText(figure)}`,
    conflict: ({ subject, figure }) => `${subject} is held under ${figure} MAC addresses`,
    full: ({ subject, severity, figure }) =>
      severity === 'critical'
        ? `${subject} ran out of addresses: ${percent(figure)} allocated, the rest reserved or on hold`
        : `${subject} ran out of addresses outside its ranges`,
    'scope-full': ({ subject, severity, figure }) =>
      `the DHCP scope ${subject} ${severity === 'critical' ? 'ran out of addresses' : `is ${percent(figure)} full`}`,
    'scope-unsure': ({ subject }) =>
      `the DHCP scope ${subject} may have lost leases, so new clients get only probed addresses`,
    'scope-all-answer': ({ subject }) =>
      `every probed address of the DHCP scope ${subject} answers (if a router does that: ipam dhcp set --no-ping-check)`,
    'webhook-stopped': ({ figure }) =>
      `${figure === 1 ? 'a webhook has' : `${figure} webhooks have`} stopped (for the reason: ipam webhook list)`,
    'scope-unserved': ({ subject }) => `no node serves the DHCP scope ${subject}`,
    cluster: ({ trouble }) => firstClause(trouble?.message ?? ''),
    'source-stopped': ({ subject, figure }) =>
      `${figure === 1 ? `the source ${subject} has` : `${figure} sources have`} stopped running successfully (see: ipam source list)`,
  },
  unservedAdvice: 'Its clients get no address. For the reason: ipam dhcp show',
  alsoUnserved: 'Also not served',
  resolvedNote: 'It has been resolved since.',
  closing: 'All open alerts: GET /api/v1/alerts',
}

const chinese: Translation = {
  severities: { low: '低', medium: '中', high: '高', critical: '严重' },
  kinds: {
    utilization: '使用率',
    expiry: '到期',
    conflict: '冲突',
    full: '已满',
    'scope-full': 'DHCP 作用域已满',
    'scope-unsure': 'DHCP 作用域状态不确定',
    'scope-all-answer': 'DHCP 探测',
    'webhook-stopped': 'Webhook 已停止',
    'scope-unserved': 'DHCP 作用域无节点服务',
    cluster: '集群',
    'source-stopped': '导入来源已停止',
  },
  labels: {
    severity: '级别',
    kind: '类型',
    subject: '对象',
    raised: '发生时间',
    resolved: '解除时间',
    cluster: '集群',
  },
  sentences: {
    utilization: ({ subject, figure }) => `网段 ${subject} 的使用率已达 ${percent(figure)}`,
    expiry: ({ subject, figure }) => `${subject} 的租约将于 ${timeText(figure)} 到期`,
    conflict: ({ subject, figure }) => `${subject} 对应 ${figure} 个 MAC 地址`,
    full: ({ subject, severity, figure }) =>
      severity === 'critical'
        ? `网段 ${subject} 的地址已用尽：已分配 ${percent(figure)}，其余为预留或处于保留期`
        : `网段 ${subject} 在地址范围之外的地址已用尽`,
    'scope-full': ({ subject, severity, figure }) =>
      `DHCP 作用域 ${subject} ${severity === 'critical' ? '的地址已用尽' : `的使用率已达 ${percent(figure)}`}`,
    'scope-unsure': ({ subject }) =>
      `DHCP 作用域 ${subject} 可能丢失了租约，新客户端只能获得经过探测的地址`,
    'scope-all-answer': ({ subject }) =>
      `DHCP 作用域 ${subject} 中所有被探测的地址都有应答（若是路由器代答：ipam dhcp set --no-ping-check）`,
    'webhook-stopped': ({ figure }) => `${figure} 个 Webhook 已停止（查看原因：ipam webhook list）`,
    'scope-unserved': ({ subject }) => `没有节点为 DHCP 作用域 ${subject} 提供服务`,
    cluster: ({ trouble }) => `集群需要处理：${firstClause(trouble?.message ?? '')}`,
    'source-stopped': ({ subject, figure }) =>
      `${figure === 1 ? `导入来源 ${subject} ` : `${figure} 个导入来源`}已停止运行或持续失败（查看：ipam source list）`,
  },
  unservedAdvice: '其客户端无法获得地址。查看原因：ipam dhcp show',
  alsoUnserved: '同样无节点服务的作用域',
  resolvedNote: '该告警现已解除。',
  closing: '查看全部未解除的告警：GET /api/v1/alerts',
}

const translations: Readonly<Record<MailLocale, Translation>> = { en: english, zh: chinese }

/** Composes the alert's latest mail from its current state. Earlier unsent mails are superseded. */
export function composeMail(alert: Alert, context: MailContext): Mail {
  const { settings, clusterUuid, vrfName, locale, nowMs } = context
  const { id, kind, severity, mails: mailNumber } = alert
  const { severities, sentences } = translations[locale]
  const inVrf = [DEFAULT_VRF_ID, NOWHERE].includes(alert.vrfId) ? '' : ` (VRF ${vrfName})`
  const others = context.alsoUnserved?.length ? ` (+${context.alsoUnserved.length})` : ''
  return {
    from: senderOf(settings),
    to: settings.alertEmail,
    messageId: `<alert-${id}-${mailNumber}.${clusterUuid}@ipam>`,
    dateMs: nowMs,
    subject: `[IPAM] ${severities[severity]}: ${sentences[kind](alert)}${inVrf}${others}`,
    text: bodyText(alert, context),
    headers: {
      'X-IPAM-Alert': `${id}; kind=${kind}; severity=${severity}; mail=${mailNumber}`,
      // Keeps out-of-office replies away (RFC 3834).
      'Auto-Submitted': 'auto-generated',
    },
  }
}

export const senderOf = ({ smtpFrom, alertEmail }: MailSettings): string =>
  smtpFrom ?? `ipam@${domainOf(alertEmail)}`

function bodyText(alert: Alert, context: MailContext): string {
  const { clusterUuid, vrfName, locale } = context
  const { labels, severities, kinds, resolvedNote, closing } = translations[locale]
  const { kind, severity, subject, raisedMs, resolvedMs } = alert
  const rows = [
    [labels.severity, severities[severity]],
    [labels.kind, kinds[kind]],
    [labels.subject, subject],
    ...(alert.vrfId === NOWHERE ? [] : [['VRF', vrfName]]),
    [labels.raised, timeText(raisedMs)],
    ...(resolvedMs === null ? [] : [[labels.resolved, timeText(resolvedMs)]]),
    [labels.cluster, clusterUuid],
  ]
  return [
    ...openingLines(alert, context),
    ...(resolvedMs === null ? [] : [resolvedNote]),
    '',
    ...rows.map(([label, value]) => `${label}: ${value}`),
    '',
    closing,
    '',
  ].join('\n')
}

function openingLines(alert: Alert, { locale, alsoUnserved = [] }: MailContext): string[] {
  const { kind, subject, trouble } = alert
  const words = translations[locale]
  if (trouble !== null) return [trouble.message]
  if (kind !== 'scope-unserved') return [words.sentences[kind](alert)]
  const listed = alsoUnserved.slice(0, SCOPES_LISTED_MAX).join(', ')
  const rest = alsoUnserved.length > SCOPES_LISTED_MAX ? ', …' : ''
  return [
    words.sentences[kind](alert),
    `${words.unservedAdvice} ${subject}`,
    ...(listed === '' ? [] : [`${words.alsoUnserved}: ${listed}${rest}`]),
  ]
}

/** A trouble's message begins with what is wrong. */
function firstClause(message: string): string {
  return message.split(/[.:](?: |$)/, 1)[0] ?? message
}

function domainOf(address: string): string {
  return address.slice(address.lastIndexOf('@') + 1)
}

function percent(hundredths: number): string {
  return `${hundredths / 100}%`
}

/** `2026-01-31 12:00:00 UTC` */
function timeText(ms: number): string {
  return `${new Date(ms).toISOString().slice(0, 19).replace('T', ' ')} UTC`
}
