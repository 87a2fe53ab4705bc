// The settings section for the user's own e-mail address and password.

import type { ReactNode } from 'react'
import { GrantLines } from '../access/GrantLines'
import { Action } from '../api/action'
import { call, Refusal } from '../api/call'
import { queryClient } from '../api/client'
import { signIn, useSession } from '../api/session'
import type { Api } from '../api/types'
import { announce } from '../parts/announce'
import { Field, type FieldReader, Form } from '../parts/Form'
import { SummaryPage } from '../parts/Page'
import { useData } from '../parts/useData'
import type { Edit } from '../parts/useEdit'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { LiveEditForm } from './LiveEditForm'
import { roleMeanings } from './people'
import type { SectionProps } from './SettingsPage'

const key = ['profile']

export function AccountSettings({ sections }: SectionProps): ReactNode {
  const profile = useData(key, { path: '/api/auth/profile' })
  const session = useSession()
  const grants = session?.grants ?? []
  const save = async (
    body: { readonly email?: string },
    { opened, ifMatch }: Edit<Api.Profile>,
  ): Promise<void> => {
    const action = new Action()
    await call({ method: 'PUT', path: '/api/auth/profile', body }, { action, ifMatch })
    await queryClient.invalidateQueries({ queryKey: key })
    announce(action, t('itemSaved', { name: opened.username }))
  }
  const changePassword = async (
    _readTrimmed: FieldReader,
    form: HTMLFormElement,
  ): Promise<void> => {
    // Passwords are not trimmed, as spaces may be part of them.
    const readField: FieldReader = name => String(new FormData(form).get(name))
    const newPassword = readField('new_password')
    if (newPassword !== readField('again'))
      throw new Refusal(400, t('passwordsDoNotMatch'), 'again')
    await call(
      {
        method: 'PUT',
        path: '/api/auth/password',
        body: {
          old_password: readField('old_password'),
          new_password: newPassword,
        },
      },
      { ifMatch: null },
    )
    form.reset()
    // Changing the password ends all the user's sessions, including this one.
    if (profile) await signIn(profile.username, newPassword)
    showNotice(t('passwordChanged'))
  }
  return (
    <SummaryPage
      title={t('you')}
      headline={
        profile
          ? t('youAre', { name: profile.username, may: t(roleMeanings[profile.role]) })
          : t('you')
      }
    >
      {sections}
      {profile && (
        <LiveEditForm
          of={profile}
          className="edit mail"
          read={readField => ({ email: readField('email') })}
          save={save}
        >
          {opened => (
            <Field
              name="email"
              label={t('email')}
              type="email"
              defaultValue={opened.email}
              required
            />
          )}
        </LiveEditForm>
      )}
      {grants.length > 0 && (
        <>
          <h2>{t('grants')}</h2>
          <GrantLines grants={grants} />
        </>
      )}
      {!session?.password_elsewhere && (
        <>
          <h2>{t('changePassword')}</h2>
          <Form className="edit mail" button={t('changePassword')} send={changePassword}>
            <Field name="old_password" type="password" label={t('oldPassword')} required />
            <Field name="new_password" type="password" label={t('newPassword')} required />
            <Field name="again" type="password" label={t('confirmPassword')} required />
          </Form>
        </>
      )}
    </SummaryPage>
  )
}
