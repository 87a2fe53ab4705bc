// How a scope is doing, in the words that its panel, the DHCP page and Overview share.
import './dhcp.css'
import type { ReactNode } from 'react'
import { AskFirst } from '../addresses/AskFirst'
import { useMayManageAll } from '../api/rights'
import { useSentences } from '../errors/useSentences'
import { formatRelativeTime, type TextKey, t } from '../ui/i18n'
import { leavesOthersOut } from './open-ranges'
import { resume, resumptionOf, type Scope } from './scopes'
import type { Outage } from './troubles'

type Props = { readonly scope: Scope }

export function usageOf({
  lease_count: all,
  leases_outside_ranges: outside = 0,
  size,
}: Scope): string {
  const inside = size === 0 ? t('dhcpStaticOnly') : t('dhcpLeased', { n: all - outside, size })
  return outside === 0 ? inside : `${inside} · ${t('dhcpLeasedOutside', { n: outside })}`
}

export const fillClasses = { ok: '', 'nearly-full': 'soon-word', full: 'wrong-word' } as const

/** A scope is full or nearly full for the clients that run out first, which may be those of a rule. */
export function Room({ scope }: Props): ReactNode {
  const { enabled, fill, free, size, fill_free: left = free, fill_rule: rule } = scope
  if (size === 0) return null
  const whose = rule ? t('dhcpForRule', { name: rule }) : left < free && t('dhcpForOthers')
  return (
    <span className={`num ${enabled ? fillClasses[fill] : ''}`}>
      {fill === 'full' ? t('dhcpFull') : t('nLeft', { n: fill === 'ok' ? free : left })}
      {fill !== 'ok' && whose && <span className="dhcp-room-rule"> {whose}</span>}
      {leavesOthersOut(scope) && (
        <span className="dhcp-room-rule soon-word"> · {t('dhcpNoneForOthers')}</span>
      )}
    </span>
  )
}

export function NotServed(): ReactNode {
  return <b className="wrong-word">{t('dhcpNotServed')}</b>
}

export function OutageReason({ outage }: { readonly outage: Outage }): ReactNode {
  const word = useSentences()
  const [scope] = outage
  // The node's sentence for this one names a single network.
  if (outage.length > 1 && scope.not_served_code === 'no-wire-or-relay')
    return t('dhcpNoWireOrRelay')
  return word(`not-served.${scope.not_served_code}`, scope, scope.not_served_reason ?? '')
}

/** Who answers its clients, or why nobody does. */
export function Serving({ scope }: Props): ReactNode {
  if (!scope.enabled) return t('dhcpSwitchedOff')
  if (!scope.served)
    return (
      <span>
        <NotServed /> <OutageReason outage={[scope]} />
      </span>
    )
  const nodesBy = (way: 'wire' | 'relay', text: TextKey): string => {
    const ids = new Set(scope.served_by.filter(({ via }) => via === way).map(by => by.node_id))
    return ids.size === 0 ? '' : t(text, { n: ids.size, nodes: [...ids].join(', ') })
  }
  return `${nodesBy('wire', 'dhcpServedOnWire')} ${nodesBy('relay', 'dhcpServedByRelay')}`.trim()
}

const probingTexts = {
  on: 'dhcpProbingOn',
  off: 'dhcpProbingOff',
  impossible: 'dhcpProbingImpossible',
  'all-answer': 'dhcpProbingAllAnswer',
} as const

export function Probing({ scope: { probing, served, unprobed_offers: n } }: Props): ReactNode {
  const isTrouble = served && (probing === 'impossible' || probing === 'all-answer')
  return (
    <span className={isTrouble ? 'soon-word' : ''}>
      {t(probingTexts[probing])}
      {n > 0 && <span className="quiet"> · {t('dhcpUnprobed', { n })}</span>}
    </span>
  )
}

export function Unsure({ scope }: Props): ReactNode {
  const { cidr, unsure_until: until, probing } = scope
  const mayResume = useMayManageAll({ vrf: 'default', cidr })
  if (until === null) return null
  return (
    <div className="dhcp-warning dhcp-unsure">
      <p>
        {t('dhcpUnsure', { when: formatRelativeTime(until) })}{' '}
        {t(probing === 'impossible' ? 'dhcpUnsureWait' : 'dhcpUnsureProbed')}
        {scope.effects_off && ` ${t('dhcpEffectsOff')}`}
      </p>
      {mayResume && (
        <AskFirst
          label={t('dhcpResume')}
          question={t('dhcpAskResume', { cidr })}
          preview={() => resumptionOf(scope)}
          work={() => resume(scope)}
        />
      )}
    </div>
  )
}
