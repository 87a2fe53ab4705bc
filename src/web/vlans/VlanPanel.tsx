import { type ReactNode, useState } from 'react'
import { may, useMayChange } from '../api/rights'
import { useSession } from '../api/session'
import { ChoiceSearch } from '../parts/ChoiceSearch'
import { Confirm } from '../parts/Confirm'
import { EditForm } from '../parts/EditForm'
import { Field, type FieldReader, Form, SelectField } from '../parts/Form'
import { HolderSection } from '../parts/Holders'
import { Panel } from '../parts/Page'
import { useSearchText } from '../parts/search-text'
import { useNumberPools } from '../pools/useNumberPools'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { NetworkLinks } from './NetworkLinks'
import {
  changeVlan,
  releaseConsequence,
  releaseVlan,
  takeVlan,
  titleOf,
  type Vlan,
  vlanReleaseOf,
} from './vlans'

const fieldsOf = (readField: FieldReader) => ({
  name: readField('name') || null,
  description: readField('description') || null,
})

type Props = {
  readonly vlan: Vlan
  /** Whether it has been released since the panel opened. */
  readonly isGone: boolean
  readonly onClose: () => void
}

export function VlanPanel({ vlan, isGone, onClose }: Props): ReactNode {
  const mayChange = useMayChange(vlan.id)
  return (
    <Panel title={titleOf(vlan)} onClose={onClose}>
      <p className="way">
        <Link to={`pools/number/${encodeURIComponent(vlan.pool_name)}`}>{vlan.pool_name}</Link>
      </p>
      <NetworkLinks networks={vlan.networks ?? []} />
      <HolderSection
        names={vlan.holders}
        id={vlan.id}
        value={titleOf(vlan)}
        place={{ pool: vlan.pool_name }}
      />
      {mayChange ? (
        <EditForm
          of={isGone ? null : vlan}
          read={fieldsOf}
          save={(changes, { opened, ifMatch }) => changeVlan(opened, changes, ifMatch)}
          onDone={onClose}
          onCancel={onClose}
        >
          {opened => (
            <>
              <Field name="name" label={t('name')} defaultValue={opened.name ?? ''} autoFocus />
              <Field
                name="description"
                label={t('description')}
                defaultValue={opened.description ?? ''}
              />
            </>
          )}
        </EditForm>
      ) : (
        <p>{vlan.description}</p>
      )}
      {mayChange && !isGone && (
        <Confirm
          button={t('release')}
          preview={() => vlanReleaseOf(vlan)}
          consequence={releaseConsequence(vlan)}
          send={async () => {
            await releaseVlan(vlan)
            onClose()
          }}
        />
      )}
    </Panel>
  )
}

type NewProps = { readonly onClose: () => void }

/** Takes the pool's next free number, or the one that is typed. */
export function NewVlan({ onClose }: NewProps): ReactNode {
  const session = useSession()
  const [text, setText] = useState('')
  const found = useNumberPools({ kind: 'vlan', may_allocate: true, q: useSearchText(text) })
  const pools = found.pools?.filter(({ name }) => may(session, 'allocate', { pool: name })) ?? []
  const [chosen, setPoolName] = useState<string>()
  const poolName =
    (pools.find(({ name }) => name === chosen) ?? pools.find(each => each.next_free) ?? pools[0])
      ?.name ?? ''
  // The preset must not move to another pool because somebody else takes this pool's last number.
  if (poolName !== '' && poolName !== chosen) setPoolName(poolName)
  const [value, setValue] = useState('')
  const next = pools.find(({ name }) => name === poolName)?.next_free
  const shown = value || next
  if (!found.pools) return null
  return (
    <Panel title={t('vlanNew')} onClose={onClose}>
      <Form
        button={shown ? t('takeValue', { value: shown }) : t('takeNext')}
        onCancel={onClose}
        send={async readField => {
          await takeVlan(poolName, value || null, fieldsOf(readField))
          onClose()
        }}
      >
        <SelectField
          label={t('vlanPool')}
          value={poolName}
          required
          search={
            <ChoiceSearch
              text={text}
              onChange={setText}
              shown={found.pools.length}
              total={found.total}
            />
          }
          onChange={setPoolName}
          options={pools.map(({ name, range_start: first, range_end: last }) => [
            name,
            `${name} (${first}–${last})`,
          ])}
        />
        <Field name="name" label={t('name')} autoFocus />
        <Field
          name="value"
          label={t('number')}
          placeholder={next ?? ''}
          inputMode="numeric"
          value={value}
          onChange={event => setValue(event.currentTarget.value.trim())}
          classNames={{ input: 'mono' }}
        />
        <Field name="description" label={t('description')} />
      </Form>
    </Panel>
  )
}
