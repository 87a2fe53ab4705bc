import type { ReactNode } from 'react'
import { call, Refusal } from '../api/call'
import { client } from '../api/client'
import { signIn } from '../api/session'
import { tell } from '../look/Notice'
import { t } from '../look/words'
import { Field, Form, type Typed } from '../parts/Form'
import { SentencePage } from '../parts/Page'
import { useData } from '../parts/useData'
import { say } from '../texts/more'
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
  const save = async (typed: Typed): Promise<void> => {
    if (!me) return
    await setEmail(typed('email'))
    tell(say('isSaved', { name: me.username }), () => setEmail(me.email))
  }
  const change = async (typed: Typed, form: HTMLFormElement): Promise<void> => {
    const next = typed('new_password')
    if (next !== typed('again')) throw new Refusal(400, say('notTheSame'), 'again')
    await call('PUT', 'api/auth/password', {
      old_password: typed('old_password'),
      new_password: next,
    })
    form.reset()
    // Changing the password ends all the user's sessions, including this one.
    if (me) await signIn(me.username, next)
    tell(say('passwordChanged'))
  }
  return (
    <SentencePage
      title={say('you')}
      sentence={
        me ? say('youAre', { name: me.username, may: say(roleMeanings[me.role]) }) : say('you')
      }
    >
      {sections}
      {me && (
        <Form key={me.email} className="edit mail" button={t('save')} send={save}>
          <Field name="email" label={say('email')} type="email" defaultValue={me.email} required />
        </Form>
      )}
      <h2>{say('changePassword')}</h2>
      <Form className="edit mail" button={say('changePassword')} send={change}>
        <Field name="old_password" type="password" label={say('oldPassword')} required />
        <Field name="new_password" type="password" label={say('newPassword')} required />
        <Field name="again" type="password" label={say('onceMore')} required />
      </Form>
    </SentencePage>
  )
}
