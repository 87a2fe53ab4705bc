import type { ReactNode } from 'react'
import { GrantsOf } from '../access/GrantLines'
import type { Action } from '../api/action'
import { call } from '../api/call'
import type { Api } from '../api/types'
import { withListChanges } from '../parts/changed-fields'
import { Field } from '../parts/Form'
import { readWholeList } from '../parts/useData'
import type { Edit } from '../parts/useEdit'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { CatalogueSection } from './CatalogueSection'
import { Catalogue, type Entry } from './catalogue'
import type { SectionProps } from './SettingsPage'

export const teams = new Catalogue<Api.Team, Api.NewTeam>({
  key: ['api/v1/teams'],
  nameOf: ({ name }) => name,
  list: signal => readWholeList({ path: '/api/v1/teams' }, signal),
  create: (body, action) => call({ method: 'POST', path: '/api/v1/teams', body }, { action }),
  change: changeTeam,
  removalPath: '/api/v1/teams/{id}',
})

/** The API replaces whole lists, so a save after a conflict would bring back a member whom somebody else has removed. */
async function changeTeam(
  params: Entry,
  changes: Api.TeamPatch,
  action: Action,
  { opened, ifMatch }: Edit<Api.Team>,
): Promise<Api.Team> {
  const path = '/api/v1/teams/{id}'
  const current = await call({ method: 'GET', path, params })
  const { users, groups } = changes
  const body = {
    ...changes,
    ...(users && { users: withListChanges(current.users, opened.users, users) }),
    ...(groups && { groups: withListChanges(current.groups, opened.groups, groups) }),
  }
  return call({ method: 'PATCH', path, params, body }, { action, ifMatch })
}

const split = (text: string, separator: RegExp): string[] =>
  text
    .split(separator)
    .map(name => name.trim())
    .filter(Boolean)

export function Teams(props: SectionProps): ReactNode {
  return (
    <CatalogueSection
      {...props}
      to="teams"
      catalogue={teams}
      labels={{
        title: t('teams'),
        add: t('newTeam'),
        deletion: 'goesWithTeam',
        sentence: n => (n > 0 ? t('teamsSentence', { n }) : t('noTeams')),
      }}
      nameOf={({ name }) => name}
      columns={[
        {
          title: t('name'),
          cell: ({ id, name }) => (
            <Link to={`settings/teams/${id}`} className="row-link">
              <b>{name}</b>
            </Link>
          ),
        },
        { title: t('users'), cell: ({ users }) => users.join(', ') },
        { title: t('providerGroups'), cell: ({ groups }) => groups.join('; ') },
        { title: t('description'), cellClass: 'quiet', cell: ({ description }) => description },
      ]}
      fields={team => (
        <>
          <Field name="name" label={t('name')} defaultValue={team?.name} autoFocus required />
          <Field
            name="users"
            label={t('users')}
            placeholder="anna, ben"
            defaultValue={team?.users.join(', ')}
          />
          <Field
            name="groups"
            label={t('providerGroups')}
            placeholder="net-ops; dc-berlin"
            defaultValue={team?.groups.join('; ')}
          />
          <Field
            name="description"
            label={t('description')}
            defaultValue={team?.description ?? ''}
          />
        </>
      )}
      details={({ name }) => <GrantsOf title={t('grants')} subject={{ team: name }} />}
      read={readField => ({
        name: readField('name'),
        description: readField('description') || null,
        users: split(readField('users'), /[,，\s]/),
        // The name of an LDAP group has commas and spaces in it.
        groups: split(readField('groups'), /[;；]/),
      })}
    />
  )
}
