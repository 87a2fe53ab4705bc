// The sign-in form: a full page at first, and a dialog when the session expires during use.
import { Button, Input, TextInput } from '@mantine/core'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { askForSignIn, pendingSignIn } from '../api/call'
import { queryClient } from '../api/client'
import { loadWording } from '../api/refusal'
import { signIn, useSession } from '../api/session'
import { FormButtons, textOf, useSubmit } from '../ui/Form'
import { t } from '../ui/i18n'
import { navigate } from '../ui/route'

/** Why the sign-in at the identity provider has just failed. It is taken out of the URL, so that a reload forgets it. */
let failureCode = takeFailureCode()

function takeFailureCode(): string | null {
  const url = new URL(location.href)
  const code = url.searchParams.get('sign_in_error')
  if (code === null) return null
  url.searchParams.delete('sign_in_error')
  navigate(url.href, { replace: true })
  return code
}

export function SignInPage(): ReactNode {
  return (
    <main className="sign-in">
      <p className="brand">
        ip<b>am</b>
      </p>
      <SignInForm onDone={() => {}} />
    </main>
  )
}

/** The page underneath keeps its state, and its requests resume after sign-in. */
export function SignInDialog(): ReactNode {
  const resolveSignIn = pendingSignIn.use()
  const dialog = useRef<HTMLDialogElement>(null)
  const isOpen = resolveSignIn !== null
  const session = useSession()
  useEffect(() => {
    if (session?.user) failureCode = null
    // A node that needs no sign-in shows no sign-in page, on which the reason would stand.
    else if (session?.open && failureCode !== null)
      void askForSignIn().then(() => {
        failureCode = null
        return queryClient.invalidateQueries()
      })
  }, [session])
  useEffect(() => {
    if (isOpen) dialog.current?.showModal()
    else dialog.current?.close()
  }, [isOpen])
  return (
    <dialog ref={dialog} className="sign-in" onCancel={() => resolveSignIn?.(false)}>
      {resolveSignIn && (
        <>
          <h2>{t('signIn')}</h2>
          {session?.user && <p className="quiet">{t('sessionEnded')}</p>}
          <SignInForm onDone={() => resolveSignIn(true)} onCancel={() => resolveSignIn(false)} />
        </>
      )}
    </dialog>
  )
}

function ProviderButton({
  label,
  url,
}: {
  readonly label: string
  readonly url: string
}): ReactNode {
  const [failure, setFailure] = useState<string>()
  useEffect(() => {
    const code = failureCode
    if (code === null) return
    void loadWording().then(word => {
      const english = word({ code: 'provider-refused', fields: {}, english: '' })
      setFailure(word({ code, fields: {}, english }))
    })
  }, [])
  // Read at the click, since a filter changes the URL without a render.
  const leave = (): void => {
    const { pathname, search } = location
    location.assign(`${url}?${new URLSearchParams({ return_to: pathname + search })}`)
  }
  return (
    <>
      <Button onClick={leave} autoFocus>
        {t('signInWith', { provider: label })}
      </Button>
      {failure && (
        <Input.Error role="alert" size="sm">
          {failure}
        </Input.Error>
      )}
      <p className="or">{t('orWithPassword')}</p>
    </>
  )
}

type Props = { readonly onDone: () => void; readonly onCancel?: () => void }

function SignInForm({ onDone, onCancel }: Props): ReactNode {
  const session = useSession()
  const lastUsername = session?.user?.username ?? ''
  const {
    refusal: error,
    isBusy,
    submit,
  } = useSubmit(async data => {
    await signIn(textOf(data, 'username'), String(data.get('password')))
    onDone()
  })
  return (
    <form onSubmit={submit}>
      {session?.provider && <ProviderButton {...session.provider} />}
      <TextInput
        label={t('userName')}
        name="username"
        size="sm"
        defaultValue={lastUsername}
        autoComplete="username"
        autoCapitalize="none"
        spellCheck={false}
        autoFocus={lastUsername === '' && !session?.provider}
      />
      <TextInput
        label={t('password')}
        name="password"
        size="sm"
        type="password"
        autoComplete="current-password"
        autoFocus={lastUsername !== ''}
        error={error?.message}
      />
      <FormButtons action={t('signIn')} isBusy={isBusy} onCancel={onCancel} />
    </form>
  )
}
