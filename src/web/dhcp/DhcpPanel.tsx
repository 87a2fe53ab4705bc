// The side panel for a network's DHCP, and the link in the network's head that opens it.
import { ActionIcon, Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { Fact } from '../addresses/AddressFacts'
import { AskFirst } from '../addresses/AskFirst'
import { formatSpan, type NamedRange } from '../addresses/ranges/ranges'
import { withViewParams } from '../addresses/useViewParams'
import { useMayChange } from '../api/rights'
import { parseBlock } from '../networks/cidr'
import type { Network } from '../networks/tree/tree'
import { useNetworkAround } from '../networks/tree/tree-query'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { leavesOthersOut } from './open-ranges'
import { RuleForm } from './RuleForm'
import { RuleList } from './RuleList'
import { ScopeForm } from './ScopeForm'
import { fillClasses, Probing, Room, Serving, Unsure, usageOf } from './ScopeState'
import { SettingsFacts } from './SettingsFacts'
import { deleteScope, scopeDeletionOf, scopeSwitchOf, switchScope, useScope } from './scope'
import { panelOf, type Scope } from './scopes'
import './dhcp.css'

export function DhcpLink({ network }: { readonly network: Network }): ReactNode {
  const [scope, mayEdit] = [useScope(network), useMayChange(network.id)]
  if (!scope && !mayEdit) return null
  return (
    <Link to={`networks/${network.id}${withViewParams('?dhcp')}`} className="other-view">
      DHCP {scope?.enabled === false && <span className="quiet">{t('dhcpOff')}</span>}
      {scope?.enabled && !scope.served && <b className="wrong-word">{t('dhcpLinkNotServed')}</b>}
      {scope?.served && (
        <span className={`dhcp-usage ${fillClasses[scope.fill] || 'quiet'}`}>{usageOf(scope)}</span>
      )}
      {scope?.served && scope.fill !== 'ok' && scope.fill_free < scope.free && (
        <span className="dhcp-usage">
          · <Room scope={scope} />
        </span>
      )}
    </Link>
  )
}

type Props = {
  readonly network: Network
  readonly ranges: readonly NamedRange[]
  readonly onClose: () => void
}

export function DhcpPanel({ network, ranges, onClose }: Props): ReactNode {
  const [scope, mayEdit] = [useScope(network), useMayChange(network.id)]
  const [isEditing, setEditing] = useState(false)
  // With the scope as it was when the form opened, so that saving does not revert what others changed meanwhile.
  const [rule, setRule] = useState<{ readonly at: number; readonly scope: Scope | null }>()
  const showsFacts = !isEditing && !rule?.scope
  const edit = (): void => {
    setRule(undefined)
    setEditing(true)
  }
  const form = { network, ranges, onDone: () => setEditing(false) }
  return (
    <aside className="panel dhcp-panel" aria-label="DHCP">
      <header>
        <h2>DHCP</h2>
        <ActionIcon aria-label={t('close')} onClick={onClose}>
          <Icon name="cross" />
        </ActionIcon>
      </header>
      {scope === null && <p>{t('dhcpIsOff', { cidr: network.cidr })}</p>}
      {scope === null && mayEdit && !isEditing && (
        <ScopeForm {...form} scope={null} onCancel={onClose} />
      )}
      {isEditing && <ScopeForm {...form} scope={scope ?? null} onCancel={form.onDone} />}
      {scope && rule?.scope && (
        <RuleForm
          network={network}
          ranges={ranges}
          scope={rule.scope}
          at={rule.at}
          onClose={() => setRule({ ...rule, scope: null })}
        />
      )}
      {scope && showsFacts && <ScopeFacts network={network} ranges={ranges} scope={scope} />}
      {scope && showsFacts && mayEdit && (
        <div className="buttons">
          <Button variant="default" onClick={edit}>
            {t('edit')}
          </Button>
          <AskFirst
            label={t(scope.enabled ? 'dhcpSwitchOff' : 'dhcpSwitchOn')}
            question={t(scope.enabled ? 'dhcpAskOff' : 'dhcpOtherServer', { cidr: network.cidr })}
            preview={() => ({ ...scopeSwitchOf(network, !scope.enabled), ifMatch: scope.revision })}
            work={() => switchScope(network, scope)}
          />
          <AskFirst
            label={t('delete')}
            question={t('dhcpAskDelete', { cidr: network.cidr })}
            preview={() => scopeDeletionOf(network)}
            work={() => deleteScope(network).then(onClose)}
          />
        </div>
      )}
      {scope && showsFacts && (
        <RuleList
          network={network}
          ranges={ranges}
          scope={scope}
          editedAt={rule?.at}
          onEdit={mayEdit ? at => setRule({ at, scope }) : null}
        />
      )}
    </aside>
  )
}

function ScopeFacts(props: Omit<Props, 'onClose'> & { readonly scope: Scope }): ReactNode {
  const { network, ranges, scope } = props
  const served = ranges.filter(({ record }) => scope.ranges.includes(record.id))
  return (
    <>
      <p className={scope.served ? '' : scope.enabled ? 'dhcp-outage' : 'dhcp-warning'}>
        <Serving scope={scope} />
      </p>
      <Unsure scope={scope} />
      {leavesOthersOut(scope) && <p className="dhcp-warning">{t('dhcpOthersLeftOut')}</p>}
      <dl>
        <Fact name={t('dhcpLeases')}>{usageOf(scope)}</Fact>
        <Fact name={t('free')}>{scope.size > 0 && <Room scope={scope} />}</Fact>
        <Fact name={t('dhcpProbing')}>
          <Probing scope={scope} />
        </Fact>
        <Fact name={t('rangesOfNetwork')} isMono>
          {served.map(range => formatSpan(network, range)).join('\n')}
        </Fact>
        <Fact name={t('gateway')} isMono={Boolean(network.gateway)}>
          {!scope.router && (network.gateway ?? t('none'))}
        </Fact>
        <SettingsFacts settings={scope} />
        <Fact name={t('dhcpByMac')}>{scope.ignore_client_id && t('yes')}</Fact>
        <Fact name={t('dhcpSharesWire')} isMono>
          {scope.shares_wire_with?.join('\n')}
        </Fact>
        <Fact name={t('dhcpWire')} isMono>
          {scope.wire?.length > 0 && scope.wire.map(cidr => <WireLink key={cidr} cidr={cidr} />)}
        </Fact>
      </dl>
      <p>
        <Link to={`dhcp/why?network=${network.id}`} className="other-view">
          {t('dhcpWhyOfScope')}
        </Link>
      </p>
    </>
  )
}

function WireLink({ cidr }: { readonly cidr: string }): ReactNode {
  const network = useNetworkAround('default', parseBlock(cidr))
  return <div>{network ? <Link to={panelOf({ network_id: network.id })}>{cidr}</Link> : cidr}</div>
}
