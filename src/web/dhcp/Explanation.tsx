// What a client would be answered, where each part comes from, and what is not sent.
import type { ReactNode } from 'react'
import type { Api } from '../api/types'
import { useSentences } from '../errors/useSentences'
import { type Column, List } from '../parts/List'
import { t } from '../ui/i18n'
import { matchedText } from './rules'
import { NotServed } from './ScopeState'
import { formatLeaseTime } from './scope'

/** An option, or a boot field, which has no code. */
type Row = Pick<Api.DhcpSentOption, 'name' | 'value' | 'source' | 'rule'> & {
  readonly code?: number
}

const TIME_CODES = [51, 58, 59]
const sourceTexts = {
  host: 'dhcpFromHost',
  rule: 'dhcpFromRule',
  scope: 'dhcpFromScope',
  network: 'dhcpFromNetwork',
  default: 'dhcpFromDefault',
  expiry: 'dhcpFromExpiry',
  client: 'dhcpFromClient',
} as const
const reasonTexts = {
  'not-asked': 'dhcpNotAskedFor',
  'does-not-fit': 'dhcpDoesNotFit',
  'host-has-none': 'dhcpHostHasNone',
  'rule-has-none': 'dhcpRuleHasNone',
} as const

export function Explanation({ answer }: { readonly answer: Api.DhcpExplanation }): ReactNode {
  const word = useSentences()
  const { mac, hostname, ip, cidr, reason, range, not_served_code: notServed } = answer
  const client = hostname ? `${mac} (${hostname})` : mac
  const matched = matchedText(answer)
  const sent = [
    ...bootRow(
      t('dhcpBootServer'),
      answer.boot_server,
      answer.boot_server_source,
      answer.boot_server_rule,
    ),
    ...bootRow(t('dhcpSentFile'), answer.boot_file, answer.boot_file_source, answer.boot_file_rule),
    ...answer.options,
  ]
  const why: Column<Api.DhcpUnsentOption> = {
    title: t('why'),
    cell: row => t(reasonTexts[row.reason]),
  }
  return (
    <>
      <h2>
        {ip ? t('dhcpWouldGet', { client, ip, cidr }) : t('dhcpWouldGetNothing', { client, cidr })}
      </h2>
      {answer.after_take_over && <p className="dhcp-warning dhcp-note">{t('dhcpAfterTakeOver')}</p>}
      {!answer.enabled && <p className="dhcp-warning dhcp-note">{t('dhcpOnceSwitchedOn')}</p>}
      {notServed && (
        <p className="dhcp-outage dhcp-note">
          <NotServed /> {word(`not-served.${notServed}`, { cidr }, answer.not_served_reason ?? '')}
        </p>
      )}
      <p className="dhcp-note">
        {reason === 'free' && range
          ? t('dhcpFreeInRange', { range })
          : word(`decision.${reason}`, {}, answer.sentence)}{' '}
        {answer.probed_first && t('dhcpProbedFirst')}
      </p>
      {matched && <p className="dhcp-note">{matched}</p>}
      {answer.only_own_networks && <p className="dhcp-note quiet">{t('dhcpExplainOwnNetworks')}</p>}
      <Options title={t('dhcpSent')} rows={sent} more={[]} />
      <Options title={t('dhcpNotSent')} rows={answer.not_sent} more={[why]} />
      {answer.not_set.length > 0 && (
        <p className="dhcp-note">{t('dhcpAskedNotSet', { codes: answer.not_set.join(', ') })}</p>
      )}
    </>
  )
}

function bootRow(
  name: string,
  value: string | null,
  source: string | null,
  rule: string | null,
): Row[] {
  return value === null ? [] : [{ name, value, rule, source: source as Row['source'] }]
}

type Props<Shown> = {
  readonly title: string
  readonly rows: readonly Shown[]
  readonly more: readonly Column<Shown>[]
}

function Options<Shown extends Row>({ title, rows, more }: Props<Shown>): ReactNode {
  if (rows.length === 0) return null
  const columns: Column<Shown>[] = [
    {
      title: t('dhcpSentOption'),
      cell: ({ code, name }) => (name && code ? `${name} (${code})` : (name ?? code)),
    },
    {
      title: t('dhcpSentValue'),
      cellClass: 'mono',
      cell: ({ code = 0, value }) =>
        TIME_CODES.includes(code) ? formatLeaseTime(Number(value)) : value,
    },
    {
      title: t('dhcpComesFrom'),
      cellClass: 'titled',
      cell: ({ source, rule }) => t(sourceTexts[source], { name: rule ?? '' }),
    },
    ...more,
  ]
  return (
    <>
      <h3>{title}</h3>
      <List label={title} rows={rows} columns={columns} keyOf={row => rows.indexOf(row)} />
    </>
  )
}
