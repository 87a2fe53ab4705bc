import type { ReactNode } from 'react'
import { call, Refusal } from '../api/call'
import { client } from '../api/client'
import { signIn } from '../api/session'
import { showNotice } from '../look/Notice'
import { t } from '../look/words'
import { Field, type FieldReader, Form } from '../parts/Form'
import { SummaryPage } from '../parts/Page'
import { useData } from '../parts/useData'
import { type Role, roleMeanings } from './people'
import type { SectionProps } from './SettingsPage'

type Profile = { readonly username: string; readonly email: string; readonly role: Role }
const PATH = 'api/auth/profile'
const key = ['profile']

export function You({ sections }: SectionProps): ReactNode {
  const me = useData<Profile>(key, PATH)
  const setEmail = async (email: string): Promise<void> => {
    await call('PUT', PATH, { email })
    await client.invalidateQueries({ queryKey: key })
  }
  const save = async (typed: FieldReader): Promise<void> => {
    if (!me) return
    await setEmail(typed('email'))
    showNotice(t('isSaved', { name: me.username }), () => setEmail(me.email))
  }
  const change = async (_trimmed: FieldReader, form: HTMLFormElement): Promise<void> => {
    // Passwords are not trimmed, as spaces may be part of them.
    const typed: FieldReader = name => String(new FormData(form).get(name))
    const next = typed('new_password')
    if (next !== typed('again')) throw new Refusal(400, t('notTheSame'), 'again')
    await call('PUT', 'api/auth/password', {
      old_password: typed('old_password'),
      new_password: next,
    })
    form.reset()
    // Changing the password ends all the user's sessions, including this one.
    if (me) await signIn(me.username, next)
    showNotice(t('passwordChanged'))
  }
  return (
    <SummaryPage
      title={t('you')}
      sentence={me ? t('youAre', { name: me.username, may: t(roleMeanings[me.role]) }) : t('you')}
    >
      {sections}
      {me && (
        <Form key={me.email} className="edit mail" button={t('save')} send={save}>
          <Field name="email" label={t('email')} type="email" defaultValue={me.email} required />
        </Form>
      )}
      <h2>{t('changePassword')}</h2>
      <Form className="edit mail" button={t('changePassword')} send={change}>
        <Field name="old_password" type="password" label={t('oldPassword')} required />
        <Field name="new_password" type="password" label={t('newPassword')} required />
        <Field name="again" type="password" label={t('onceMore')} required />
      </Form>
    </SummaryPage>
  )
}
