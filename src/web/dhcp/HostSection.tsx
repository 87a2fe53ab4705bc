// A static address's own DHCP settings and further MACs, in its panel.
import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { Fact } from '../addresses/AddressFacts'
import { refresh } from '../addresses/actions'
import { call } from '../api/call'
import type { Body } from '../api/request'
import { useMay, useMayChange } from '../api/rights'
import type { Allocation, Api } from '../api/types'
import type { Network } from '../networks/tree/tree'
import { ActionButton } from '../parts/ActionButton'
import { type FieldReader, Form, LinesField } from '../parts/Form'
import { useData } from '../parts/useData'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { SettingsFacts } from './SettingsFacts'
import { HostSettingsFields, hostSettingsOfForm } from './SettingsFields'
import { useIsUnderScope } from './scopes'
import { wordsIn } from './words'

type Props = { readonly network: Network; readonly allocation: Allocation }

export function HostSection({ network, allocation }: Props): ReactNode {
  const { id, ip, dhcp: isLease, end_ip: endIp, allocated_cidr: block } = allocation
  const mayEdit = [useMay('manage', network), useMayChange(id)].every(Boolean)
  const isServed =
    useIsUnderScope(network) && Boolean(allocation.mac_address) && !isLease && !endIp && !block
  const hasAny = Boolean(allocation.has_dhcp_settings || allocation.other_macs)
  const isShown = hasAny || (mayEdit && isServed)
  const target = { path: '/api/v1/allocations/{id}/dhcp', params: { id } } as const
  const host = useData(['addresses', network.id, 'dhcp-host', id], target, isShown)
  // As it was when the form opened, so that saving does not revert what others changed meanwhile.
  const [edited, setEdited] = useState<Api.DhcpHost | null>(null)
  if (!isShown || !host) return null

  const replace = async (body: Body<'PUT', typeof target.path>): Promise<void> => {
    await call({ method: 'PUT', ...target, body }, { ifMatch: (edited ?? host).revision })
    showNotice(t('dhcpHostSaved', { ip }))
    await refresh(network.id)
    setEdited(null)
  }
  const save = (read: FieldReader) =>
    replace({
      ...hostSettingsOfForm(read),
      other_macs: wordsIn(read('other_macs')),
    })
  return (
    <section className="dhcp-panel dhcp-host" aria-label={t('dhcpHost')}>
      <h3>{t('dhcpHost')}</h3>
      {edited && (
        <Form button={t('save')} onCancel={() => setEdited(null)} send={save}>
          <LinesField
            name="other_macs"
            label={t('dhcpOtherMacs')}
            description={t('dhcpOtherMacsHint')}
            defaultValue={edited.other_macs.join('\n')}
            autoFocus
          />
          <HostSettingsFields settings={edited} />
        </Form>
      )}
      {!edited && hasAny && (
        <dl>
          <Fact name={t('dhcpOtherMacs')} isMono>
            {host.other_macs.join('\n')}
          </Fact>
          <SettingsFacts settings={host} isOfHost />
        </dl>
      )}
      {!edited && mayEdit && (
        <div className="buttons">
          <Button variant="default" onClick={() => setEdited(host)}>
            {t(hasAny ? 'dhcpHostEdit' : 'dhcpHostAdd')}
          </Button>
          {hasAny && <ActionButton work={() => replace({})}>{t('dhcpHostClear')}</ActionButton>}
        </div>
      )}
    </section>
  )
}
