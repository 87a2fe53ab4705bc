// The sign-in form: a full page at first, and a dialog when the session expires during use.
import { TextInput } from '@mantine/core'
import { type ReactNode, useEffect, useRef } from 'react'
import { pendingSignIn } from '../api/call'
import { signIn, useSession } from '../api/session'
import { FormButtons, textOf, useSubmit } from '../look/Form'
import { t } from '../look/i18n'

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
  useEffect(() => {
    if (isOpen) dialog.current?.showModal()
    else dialog.current?.close()
  }, [isOpen])
  return (
    <dialog ref={dialog} className="sign-in" onCancel={() => resolveSignIn?.(false)}>
      {resolveSignIn && (
        <>
          <h2>{t('signIn')}</h2>
          <SignInForm onDone={() => resolveSignIn(true)} onCancel={() => resolveSignIn(false)} />
        </>
      )}
    </dialog>
  )
}

type Props = { readonly onDone: () => void; readonly onCancel?: () => void }

function SignInForm({ onDone, onCancel }: Props): ReactNode {
  const lastUsername = useSession()?.user?.username ?? ''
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
      <TextInput
        label={t('userName')}
        name="username"
        size="sm"
        defaultValue={lastUsername}
        autoComplete="username"
        autoCapitalize="none"
        spellCheck={false}
        autoFocus={lastUsername === ''}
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
