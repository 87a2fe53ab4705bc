import { Button, Checkbox } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { readScope, ScopeFields } from '../access/ScopeFields'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import { now } from '../api/clock'
import { useStatus } from '../cluster/useStatus'
import { Field, type FieldReader, Form, SelectField } from '../parts/Form'
import { Panel } from '../parts/Page'
import { Snippet } from '../parts/Snippet'
import { type TextKey, t } from '../ui/i18n'
import { ansibleSnippet, CA_PATH, curlSnippet, pythonSnippet, terraformSnippet } from './snippets'

export const tokensKey = ['tokens']
const DAY_MS = 86_400_000
const lifetimes: readonly (readonly [days: string, name: TextKey])[] = [
  ['', 'noEnd'],
  ['1', 'oneDay'],
  ['30', 'oneMonth'],
  ['365', 'oneYear'],
]

type Props = {
  /** A service account; null for a token of one's own. */
  readonly user: string | null
  readonly onClose: () => void
}

/** Creates an API token, then shows it once, with usage examples. */
export function NewToken({ user, onClose }: Props): ReactNode {
  const [token, setToken] = useState('')
  const create = async (readField: FieldReader): Promise<void> => {
    const days = Number(readField('days'))
    const allowedSources = readField('ip_restrictions')
      .split(/[,，\s]+/)
      .filter(Boolean)
    const narrowing = readScope(readField)
    const created = await call({
      method: 'POST',
      path: '/api/v1/tokens',
      body: {
        ...(user && { user }),
        ...(narrowing && { scopes: [narrowing.scope], level: narrowing.level }),
        description: readField('description') || null,
        ...(allowedSources.length > 0 && { ip_restrictions: allowedSources }),
        expires_at: days > 0 ? new Date(now() + days * DAY_MS).toISOString() : null,
      },
    })
    setToken(created.token)
    await queryClient.invalidateQueries({ queryKey: tokensKey })
  }
  if (token)
    return (
      <Panel title={t('newToken')} onClose={onClose}>
        <p>{t('shownOnce')}</p>
        <Snippet label={t('token')} text={token} />
        <Examples token={token} />
        <Button onClick={onClose}>{t('done')}</Button>
      </Panel>
    )
  return (
    <Panel title={t('newToken')} onClose={onClose}>
      <p className="quiet">{user ? `${t('serviceAccount')} ${user}` : t('tokenPermissions')}</p>
      <Form button={t('createToken')} onCancel={onClose} send={create}>
        <Field name="description" label={t('purpose')} placeholder="Ansible" autoFocus />
        <SelectField
          name="days"
          label={t('ends')}
          options={lifetimes.map(([days, name]) => [days, t(name)])}
        />
        <Field
          name="ip_restrictions"
          label={t('onlyFrom')}
          placeholder="10.0.0.0/8"
          classNames={{ input: 'mono' }}
        />
        <ScopeFields everywhere={t('notNarrowed')} />
      </Form>
    </Panel>
  )
}

function Examples({ token }: { readonly token: string }): ReactNode {
  const status = useStatus()
  // A page cannot read its own certificate. A cluster that can invite has its own CA, but a proxy in front may not use it.
  const isDirect = status?.members.some(({ api_url: url }) => url?.endsWith(`:${location.port}`))
  const [choice, setChoice] = useState<boolean>()
  const isTls = location.protocol === 'https:'
  const hasOwnCa = isTls && (choice ?? Boolean(status?.can_invite && isDirect))
  const caPath = hasOwnCa ? CA_PATH : undefined
  return (
    <>
      {isTls && (
        <Checkbox
          label={t('usesClusterCa')}
          description={t('usesClusterCaHint', { path: CA_PATH })}
          checked={hasOwnCa}
          onChange={event => setChoice(event.currentTarget.checked)}
        />
      )}
      <h3>curl</h3>
      <Snippet label="curl" text={curlSnippet(token, caPath)} />
      <h3>Python</h3>
      <Snippet label="Python" isCode text={pythonSnippet(token, caPath)} />
      <h3>Ansible (netbox.netbox)</h3>
      <Snippet label="Ansible" text={ansibleSnippet(token)} />
      <h3>Terraform (e-breuninger/netbox)</h3>
      <Snippet label="Terraform" text={terraformSnippet(token)} />
    </>
  )
}
