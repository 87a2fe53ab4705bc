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
import { EditForm } from '../parts/EditForm'
import { type FieldReader, LinesField } from '../parts/Form'
import { useData } from '../parts/useData'
import type { Edit } from '../parts/useEdit'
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
  const [isEditing, setEditing] = useState(false)
  if (!isShown || !host) return null

  const showSaved = async (): Promise<void> => {
    showNotice(t('dhcpHostSaved', { ip }))
    await refresh(network.id)
  }
  const save = (body: Body<'PATCH', typeof target.path>, { ifMatch }: Edit<Api.DhcpHost>) =>
    call({ method: 'PATCH', ...target, body }, { ifMatch }).then(showSaved)
  const clear = () =>
    call({ method: 'PUT', ...target, body: {} }, { ifMatch: host.revision }).then(showSaved)
  const stopEditing = (): void => setEditing(false)
  return (
    <section className="dhcp-panel dhcp-host" aria-label={t('dhcpHost')}>
      <h3>{t('dhcpHost')}</h3>
      {isEditing && (
        <EditForm of={host} read={readHost} save={save} onDone={stopEditing} onCancel={stopEditing}>
          {opened => (
            <>
              <LinesField
                name="other_macs"
                label={t('dhcpOtherMacs')}
                description={t('dhcpOtherMacsHint')}
                defaultValue={opened.other_macs.join('\n')}
                autoFocus
              />
              <HostSettingsFields settings={opened} />
            </>
          )}
        </EditForm>
      )}
      {!isEditing && hasAny && (
        <dl>
          <Fact name={t('dhcpOtherMacs')} isMono>
            {host.other_macs.join('\n')}
          </Fact>
          <SettingsFacts settings={host} isOfHost />
        </dl>
      )}
      {!isEditing && mayEdit && (
        <div className="buttons">
          <Button variant="default" onClick={() => setEditing(true)}>
            {t(hasAny ? 'dhcpHostEdit' : 'dhcpHostAdd')}
          </Button>
          {hasAny && <ActionButton work={clear}>{t('dhcpHostClear')}</ActionButton>}
        </div>
      )}
    </section>
  )
}

const readHost = (read: FieldReader) => ({
  ...hostSettingsOfForm(read),
  other_macs: wordsIn(read('other_macs')),
})
