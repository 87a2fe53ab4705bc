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
import { exactTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { navigate } from '../ui/route'
import { LiveEditForm } from './LiveEditForm'
import {
  changeUser,
  createServiceAccount,
  createUser,
  deleteUser,
  lockEndOf,
  newPassword,
  type Role,
  roleMeanings,
  roleNames,
  type User,
  userChangeOf,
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

type Props = {
  readonly user: User
  readonly isGone: boolean
  readonly isMe: boolean
  readonly onClose: () => void
}

export function UserPanel({ user, isGone, isMe, onClose }: Props): ReactNode {
  const [password, setPassword] = useState('')
  const { username: name, is_active: isActive, is_service: isService } = user
  const grants = useGrantsOfUser(name)
  const ofUser = new URLSearchParams({ user: name })
  // Lifting the lock would also activate a deactivated user, so it is not offered for one.
  const lockEnd = isActive ? lockEndOf(user) : null
  const [nextPassword, setNextPassword] = useState(newPassword)
  const resetPassword = async (): Promise<void> => {
    await changeUser(user, { password: nextPassword })
    setPassword(nextPassword)
    setNextPassword(newPassword())
  }
  return (
    <Panel title={name} onClose={onClose}>
      {lockEnd && (
        <section className="user-lock">
          <p className="soon-word">{t('lockedUntil', { name, time: exactTime(lockEnd) })}</p>
          <ActionButton work={() => changeUser(user, { is_active: true }, user.revision)}>
            {t('liftLock')}
          </ActionButton>
        </section>
      )}
      <LiveEditForm
        of={isGone ? null : user}
        read={readField => ({
          ...(!isService && { email: readField('email') }),
          ...(!isMe && { role: readField('role') as Role }),
        })}
        save={(changes, { opened, ifMatch }) => changeUser(opened, changes, ifMatch)}
      >
        {opened => (
          <>
            {!isService && (
              <Field name="email" label={t('email')} type="email" defaultValue={opened.email} />
            )}
            {!isMe && <RoleChoice chosen={opened.role} />}
          </>
        )}
      </LiveEditForm>
      <GrantSection
        title={t('whatUserMay', { name })}
        note={`${t(roleNames[user.role])}: ${t(roleMeanings[user.role])}`}
        grants={grants}
        subject={{ user: name }}
      />
      <p className="way">
        <Link to={isMe ? 'settings/tokens' : `settings/tokens?${ofUser}`}>
          {t('tokensOf', { name })}
        </Link>
        <Link to={`settings/webhooks?${ofUser}`}>{t('webhooksOf', { name })}</Link>
      </p>
      {password && (
        <>
          <p>{t('newPasswordIs')}</p>
          <Snippet label={t('password')} text={password} />
        </>
      )}
      {!isMe && !isGone && (
        <section className="more-deeds">
          <ActionButton work={() => changeUser(user, { is_active: !isActive })}>
            {t(isActive ? 'lockOut' : 'unlock')}
          </ActionButton>
          {!isService && (
            <Confirm
              button={t('resetPassword')}
              consequence={t('goesWithPassword', { name })}
              preview={() => userChangeOf(user, { password: nextPassword })}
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
