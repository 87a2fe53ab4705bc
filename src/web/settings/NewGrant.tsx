import type { ReactNode } from 'react'
import { createGrant, holderText } from '../access/grants'
import { RestOfSite, readFurtherScopes } from '../access/RestOfSite'
import { readScope, ScopeFields } from '../access/ScopeFields'
import type { Level, Scope } from '../api/types'
import { CheckboxField, Field, type FieldReader, Form, SelectField } from '../parts/Form'
import { Panel } from '../parts/Page'
import { useData, useWholeList } from '../parts/useData'
import { t } from '../ui/i18n'
import { useLocation } from '../ui/route'
import { teams } from './Teams'

/** The URL may name the `user` or `team`, and the `vrf` and `cidr`. */
export function NewGrant({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { query } = useLocation()
  const users = useData(['users'], { path: '/api/users' })?.data
  const allTeams = useWholeList(teams.key, { path: '/api/v1/teams' })
  if (!users || !allTeams) return null
  const holders = [
    ...allTeams.map(({ name }) => ({ team: name })),
    ...users.map(({ username }) => ({ user: username })),
  ]
  const [user, team] = [query.get('user'), query.get('team')]
  const create = async (readField: FieldReader, form: HTMLFormElement): Promise<void> => {
    const numberIn = (name: string) => (readField(name) === '' ? null : Number(readField(name)))
    const grant = {
      ...JSON.parse(readField('holder')),
      ...readScope(readField),
      own_only: readField('own_only') !== '',
      addresses_max: numberIn('addresses_max'),
      prefix_length_min: numberIn('prefix_length_min'),
    }
    await createGrant(grant, readFurtherScopes(form))
    onClose()
  }
  return (
    <Panel title={t('newGrant')} onClose={onClose}>
      <Form button={t('giveGrant')} onCancel={onClose} send={create}>
        <SelectField
          name="holder"
          label={t('grantFor')}
          required
          defaultValue={user || team ? JSON.stringify(user ? { user } : { team }) : ''}
          options={[
            ['', '–'],
            ...holders.map(holder => [JSON.stringify(holder), holderText(holder)] as const),
          ]}
        />
        <ScopeFields vrf={query.get('vrf')} cidr={query.get('cidr')} limits={furtherFields} />
      </Form>
    </Panel>
  )
}

const furtherFields = (scope: Scope, level: Level): ReactNode => (
  <>
    <RestOfSite scope={scope} />
    {limitFields(scope, level)}
  </>
)

const limitFields = ({ vrf, zone }: Scope, level: Level): ReactNode =>
  level !== 'view' &&
  !zone && (
    <>
      <CheckboxField name="own_only" label={t('ownOnly')} />
      {vrf && (
        <>
          <Field name="addresses_max" label={t('addressesMax')} type="number" min={1} />
          <Field
            name="prefix_length_min"
            label={t('prefixLengthMin')}
            type="number"
            min={0}
            max={128}
          />
        </>
      )}
    </>
  )
