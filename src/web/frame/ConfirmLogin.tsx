// The page that `ipam login --browser` links to. The link lacks a part of the token's hash, which is the code.
import { type ReactNode, useState } from 'react'
import { call } from '../api/call'
import { useSession } from '../api/session'
import { Field, type FieldReader, Form } from '../parts/Form'
import { SummaryPage } from '../parts/Page'
import { RequireSignIn } from '../parts/RequireSignIn'
import { t } from '../ui/i18n'
import { navigate, useLocation } from '../ui/route'

export function ConfirmLogin(): ReactNode {
  const { query } = useLocation()
  const user = useSession()?.user?.username ?? ''
  const [isDone, setDone] = useState(false)
  // Anybody can write a link, so only what looks like a host name is shown.
  const machine = /^[\w.-]{1,64}$/.exec(query.get('machine') ?? '')?.[0] ?? '?'
  const days = Number(query.get('days'))
  const confirm = async (readField: FieldReader): Promise<void> => {
    const request = query.get('request') ?? ''
    await call({
      method: 'POST',
      path: '/api/v1/logins/confirm',
      body: { machine, days, request, code: readField('code') },
    })
    setDone(true)
  }
  const title = t('confirmLogin')
  if (isDone)
    return (
      <SummaryPage title={title} headline={t('confirmLoginDone')}>
        {null}
      </SummaryPage>
    )
  return (
    <RequireSignIn title={title}>
      <SummaryPage title={title} headline={title}>
        <p>{t('confirmLoginWhat', { machine, user, days })}</p>
        <p>
          <strong>{t('confirmLoginWarning')}</strong>
        </p>
        <Form button={title} send={confirm} onCancel={() => navigate('')}>
          <Field
            name="code"
            label={t('confirmLoginCode')}
            classNames={{ input: 'mono' }}
            required
          />
        </Form>
      </SummaryPage>
    </RequireSignIn>
  )
}
