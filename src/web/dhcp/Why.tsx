// What the nodes did with the packets of one client, or of all, and why.
import { Checkbox, TextInput } from '@mantine/core'
import type { ReactNode } from 'react'
import { useSentences, type Wording } from '../errors/useSentences'
import { type Column, List } from '../parts/List'
import { exactTime, formatTimeOrDay, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { useQueryParam } from '../ui/route'
import { hostnameIn, macIn } from './mac'
import { matchedText } from './rules'
import { ScopeSelect } from './ScopeSelect'
import { DECISIONS_MAX, type Decision, useDecisions } from './scopes'

/** What the API gives for a packet that has no readable MAC. */
const NO_MAC = '00:00:00:00:00:00'

export function Why(): ReactNode {
  const [typed, setTyped] = useQueryParam('mac')
  const [networkId, setNetworkId] = useQueryParam('network')
  const [failures, setFailures] = useQueryParam('failures')
  const [mac, hostname] = [macIn(typed), hostnameIn(typed)]
  return (
    <>
      <div className="bar">
        <TextInput
          label={t('dhcpMacOrName')}
          placeholder="aa:bb:cc:dd:ee:ff"
          classNames={{ input: 'mono' }}
          value={typed}
          onChange={event => setTyped(event.currentTarget.value)}
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
        />
        <ScopeSelect none={t('tableAll')} value={networkId} onChange={setNetworkId} />
        <Checkbox
          className="dhcp-failures"
          label={t('dhcpOnlyFailures')}
          checked={failures !== ''}
          onChange={event => setFailures(event.currentTarget.checked ? 'true' : '')}
        />
      </div>
      {mac === null && hostname === null && typed.trim() !== '' ? (
        <p className="dhcp-note">{t('dhcpNotAMac')}</p>
      ) : (
        <DecisionList
          mac={mac}
          hostname={hostname}
          networkId={networkId}
          onlyFailures={failures !== ''}
        />
      )}
    </>
  )
}

type Question = {
  readonly mac: string | null
  readonly hostname: string | null
  readonly networkId: string
  readonly onlyFailures: boolean
}

function DecisionList(question: Question): ReactNode {
  const { mac, hostname, networkId, onlyFailures } = question
  const found = useDecisions({
    per: 'packet',
    ...(mac && { mac }),
    ...(hostname && { hostname }),
    ...(networkId && { network_id: networkId }),
    ...(onlyFailures && { failures: 'true' }),
  })
  const word = useSentences()
  if (!found) return <Loading />
  const { decisions, unreachable_nodes: nodes, only_own_networks: isConfined } = found
  return (
    <>
      {nodes.length > 0 && (
        <p className="dhcp-warning dhcp-note">
          {t('dhcpNodesUnreachable', { n: nodes.length, nodes: nodes.join(', ') })}
        </p>
      )}
      {decisions.length === 0 ? (
        <p className="dhcp-note">{emptyText(question, isConfined)}</p>
      ) : (
        <List
          label={t('dhcpDecisions')}
          className="dhcp-list"
          rows={decisions}
          columns={columnsFor(word)}
          keyOf={decision => decisions.indexOf(decision)}
        />
      )}
      {isConfined && <p className="dhcp-note quiet">{t('dhcpOnlyOwnNetworks')}</p>}
      {decisions.length === DECISIONS_MAX && (
        <p className="dhcp-note">{t('dhcpNewestOnly', { n: DECISIONS_MAX })}</p>
      )}
    </>
  )
}

function emptyText({ mac, hostname, onlyFailures }: Question, isConfined: boolean): string {
  const client = mac ?? hostname
  if (onlyFailures) return t('dhcpNoFailures')
  if (client === null) return t('dhcpNoDecisions')
  // The nodes may well have heard it, so its cable is not to blame.
  if (isConfined) return t('dhcpNotInYourNetworks', { client })
  return mac ? t('dhcpNeverHeard', { mac }) : t('dhcpNameNeverHeard', { name: client })
}

/** A node with several wires cannot tell on which one a broadcast came. Its own sentence names the wire already. */
function reasonOf(decision: Decision, word: Wording): string {
  const { reason: code, sentence, option, interface: wire } = decision
  const reason = word(`decision.${code}`, { option }, sentence)
  return wire && reason !== sentence ? t('dhcpIfOnWire', { wire, reason }) : reason
}

const columnsFor = (word: Wording): Column<Decision>[] => [
  {
    title: t('when'),
    cellClass: 'num unbroken quiet',
    cell: ({ time }) => (
      <time dateTime={time} title={exactTime(time)}>
        {formatTimeOrDay(time, { withSeconds: true })}
      </time>
    ),
  },
  {
    title: t('dhcpClient'),
    cell: ({ mac, hostname }) => (
      <>
        {mac === NO_MAC ? (
          '–'
        ) : (
          <Link to={`dhcp/why?mac=${mac}`} className="mono dhcp-mac">
            {mac}
          </Link>
        )}
        {hostname && (
          <div className="dhcp-hostname">
            <bdi>{hostname}</bdi>
          </div>
        )}
      </>
    ),
  },
  {
    title: t('dhcpExchange'),
    cellClass: 'unbroken',
    cell: ({ message, answer, reason }) => (
      <>
        {message === 'unknown' ? t('dhcpUnreadable') : message.toUpperCase()}
        {/* A client expects no answer to these two. */}
        {message !== 'release' && message !== 'decline' && (
          <span
            className={
              answer === 'nak' || (answer === null && reason !== 'other-server') ? 'soon-word' : ''
            }
          >
            {' → '}
            {answer?.toUpperCase() ?? t('dhcpNoAnswer')}
          </span>
        )}
      </>
    ),
  },
  {
    title: t('address'),
    cellClass: 'mono unbroken',
    cell: ({ ip, answer, network_id: id }) =>
      id && ip && answer === 'ack' ? <Link to={`networks/${id}?a=${ip}`}>{ip}</Link> : ip,
  },
  {
    title: t('why'),
    cellClass: 'sentence',
    cell: decision => (
      <>
        {reasonOf(decision, word)}
        <div className="quiet small">{matchedText(decision)}</div>
      </>
    ),
  },
  {
    title: t('network'),
    cellClass: 'unbroken',
    cell: ({ network_id: id, cidr, relay }) => (
      <>
        {id && (
          <Link to={`networks/${id}?dhcp`} className="mono">
            {cidr}
          </Link>
        )}
        {relay && <div className="quiet small">{t('dhcpViaRelay', { relay })}</div>}
      </>
    ),
  },
  {
    title: t('node'),
    cellClass: 'right num unbroken',
    cell: ({ node_id: id, node_ids: all }) => (
      <>
        {id}{' '}
        {all.length > 1 && (
          <span className="quiet small dhcp-others">
            {t('dhcpAlsoHeardBy', { nodes: all.filter(other => other !== id).join(', ') })}
          </span>
        )}
      </>
    ),
  },
]
