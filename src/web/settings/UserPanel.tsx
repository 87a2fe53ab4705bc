import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { GrantSection } from '../access/GrantLines'
import { useGrantsOfUser } from '../access/grants'
import { ActionButton } from '../parts/ActionButton'
import { Confirm } from '../parts/Confirm'
import { ConfirmByName } from '../parts/ConfirmByName'
import { Field, Form, SelectField } from '../parts/Form'
import { Panel } from '../parts/Page'
import { Snippet } from '../parts/Snippet'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { navigate } from '../ui/route'
import {
  changeUser,
  createServiceAccount,
  createUser,
  deleteUser,
  newPassword,
  type Role,
  roleMeanings,
  roleNames,
  type User,
  userDeletionOf,
} from './people'

/** Creates a user with a generated password, which the admin passes on to them. */
export function Invitation({ onClose }: { readonly onClose: () => void }): ReactNode {
  const [password] = useState(newPassword)
  const [invitedName, setInvitedName] = useState('')
  if (invitedName) {
    const text = [
      document.baseURI,
      `${t('userName')}: ${invitedName}`,
      `${t('password')}: ${password}`,
    ]
    return (
      <Panel title={invitedName} onClose={onClose}>
        <p>{t('passOnPassword')}</p>
        <Snippet label={t('invitation')} text={text.join('\n')} />
        <Button onClick={onClose}>{t('done')}</Button>
      </Panel>
    )
  }
  return (
    <Panel title={t('inviteUser')} onClose={onClose}>
      <Form
        button={t('invite')}
        onCancel={onClose}
        send={async readField => {
          const username = readField('username')
          await createUser({
            username,
            password,
            email: readField('email'),
            role: readField('role') as Role,
          })
          setInvitedName(username)
        }}
      >
        <Field name="username" label={t('userName')} autoFocus required autoCapitalize="none" />
        <Field name="email" label={t('email')} type="email" required />
        <RoleChoice chosen="user" />
      </Form>
    </Panel>
  )
}

export function NewServiceAccount({ onClose }: { readonly onClose: () => void }): ReactNode {
  return (
    <Panel title={t('newServiceAccount')} onClose={onClose}>
      <p className="quiet">{t('serviceAccountIs')}</p>
      <Form
        button={t('create')}
        onCancel={onClose}
        send={async readField => {
          const id = await createServiceAccount(readField('name'), readField('role') as Role)
          navigate(`settings/users/${id}`)
        }}
      >
        <Field name="name" label={t('name')} autoFocus required autoCapitalize="none" />
        <RoleChoice chosen="member" />
      </Form>
    </Panel>
  )
}

type Props = { readonly user: User; readonly isMe: boolean; readonly onClose: () => void }

export function UserPanel({ user, isMe, onClose }: Props): ReactNode {
  const [password, setPassword] = useState('')
  const { username: name, is_active: isActive, is_service: isService } = user
  const grants = useGrantsOfUser(name)
  const resetPassword = async (): Promise<void> => {
    const next = newPassword()
    await changeUser(user, { password: next })
    setPassword(next)
  }
  return (
    <Panel title={name} onClose={onClose}>
      <Form
        key={`${user.role} ${user.email}`}
        button={t('save')}
        send={async readField => {
          const [email, role] = [readField('email'), (readField('role') || user.role) as Role]
          const changes = {
            ...(!isService && email !== user.email && { email }),
            ...(role !== user.role && { role }),
          }
          if (Object.keys(changes).length > 0) await changeUser(user, changes)
        }}
      >
        {!isService && (
          <Field name="email" label={t('email')} type="email" defaultValue={user.email} />
        )}
        {!isMe && <RoleChoice chosen={user.role} />}
      </Form>
      <GrantSection
        title={t('whatUserMay', { name })}
        note={`${t(roleNames[user.role])}: ${t(roleMeanings[user.role])}`}
        grants={grants}
        subject={{ user: name }}
      />
      {isService && (
        <p className="way">
          <Link to={`settings/tokens?${new URLSearchParams({ user: name })}`}>
            {t('tokensOf', { name })}
          </Link>
        </p>
      )}
      {password && (
        <>
          <p>{t('newPasswordIs')}</p>
          <Snippet label={t('password')} text={password} />
        </>
      )}
      {!isMe && (
        <section className="more-deeds">
          <ActionButton work={() => changeUser(user, { is_active: !isActive })}>
            {t(isActive ? 'lockOut' : 'unlock')}
          </ActionButton>
          {!isService && (
            <Confirm
              button={t('resetPassword')}
              consequence={t('goesWithPassword', { name })}
              send={resetPassword}
            />
          )}
          <ConfirmByName
            name={name}
            button={t('deleteUser')}
            preview={() => userDeletionOf(user.id)}
            consequence={t('goesWithUser', { name })}
            send={async () => {
              await deleteUser(user)
              navigate('settings/users')
            }}
          />
        </section>
      )}
    </Panel>
  )
}

function RoleChoice({ chosen }: { readonly chosen: Role }): ReactNode {
  const roles = Object.keys(roleNames) as Role[]
  return (
    <SelectField
      name="role"
      label={t('role')}
      defaultValue={chosen}
      options={roles.map(role => [role, `${t(roleNames[role])}: ${t(roleMeanings[role])}`])}
    />
  )
}
