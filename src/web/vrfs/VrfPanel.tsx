// The panel of one VRF, with its networks and its form, and the panel for a new one.
import type { ReactNode } from 'react'
import { useHasPermission } from '../api/session'
import type { Api } from '../api/types'
import { Confirm } from '../parts/Confirm'
import { EditForm } from '../parts/EditForm'
import { Field, type FieldReader, Form } from '../parts/Form'
import { Panel } from '../parts/Page'
import { t } from '../ui/i18n'
import { navigate } from '../ui/route'
import { RoutingFields, readRouting } from './RoutingFields'
import { VrfNetworks } from './VrfNetworks'
import { changeVrf, createVrf, deleteVrf, deletionOf, type Vrf } from './vrfs'

const close = (): void => navigate('vrfs')

type Props = {
  /** As it was last known. */
  readonly vrf: Vrf
  readonly isGone: boolean
}

export function VrfPanel({ vrf, isGone }: Props): ReactNode {
  const mayChange = useHasPermission('update')
  return (
    <Panel title={vrf.name} onClose={close}>
      {!isGone && <VrfNetworks name={vrf.name} />}
      {mayChange && (
        <EditForm of={isGone ? null : vrf} read={readVrf} save={changeVrf} onDone={close}>
          {opened => <VrfFields vrf={opened} />}
        </EditForm>
      )}
      {mayChange && !isGone && (
        <Confirm
          button={t('delete')}
          consequence={t('goesWithVrf', { name: vrf.name })}
          preview={() => deletionOf(vrf)}
          send={() => deleteVrf(vrf).then(close)}
        />
      )}
    </Panel>
  )
}

export function NewVrfPanel(): ReactNode {
  return (
    <Panel title={t('newVrf')} onClose={close}>
      <Form button={t('create')} send={readField => createVrf(readVrf(readField)).then(close)}>
        <VrfFields vrf={undefined} />
      </Form>
    </Panel>
  )
}

function VrfFields({ vrf }: { readonly vrf: Vrf | undefined }): ReactNode {
  return (
    <>
      <Field name="name" label={t('name')} defaultValue={vrf?.name} autoFocus={!vrf} required />
      <Field name="description" label={t('description')} defaultValue={vrf?.description ?? ''} />
      <RoutingFields vrf={vrf} />
    </>
  )
}

const readVrf = (readField: FieldReader): Api.NewVrf => ({
  name: readField('name'),
  description: readField('description') || null,
  ...readRouting(readField),
})
