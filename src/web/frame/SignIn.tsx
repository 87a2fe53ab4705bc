// The sign-in form: a full page at first, and a dialog when the session expires during use.
import { TextInput } from '@mantine/core'
import { type ReactNode, useEffect, useRef } from 'react'
import { signInWanted } from '../api/call'
import { signIn, useSession } from '../api/session'
import { FormButtons, textOf, useSending } from '../look/Form'
import { t } from '../look/words'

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
  const answer = signInWanted.use()
  const dialog = useRef<HTMLDialogElement>(null)
  const isWanted = answer !== null
  useEffect(() => {
    if (isWanted) dialog.current?.showModal()
    else dialog.current?.close()
  }, [isWanted])
  return (
    <dialog ref={dialog} className="sign-in" onCancel={() => answer?.(false)}>
      {answer && (
        <>
          <h2>{t('signIn')}</h2>
          <SignInForm onDone={() => answer(true)} onCancel={() => answer(false)} />
        </>
      )}
    </dialog>
  )
}

type Props = { readonly onDone: () => void; readonly onCancel?: () => void }

function SignInForm({ onDone, onCancel }: Props): ReactNode {
  const known = useSession()?.user?.username ?? ''
  const { refusal, isBusy, submit } = useSending(async data => {
    await signIn(textOf(data, 'username'), String(data.get('password')))
    onDone()
  })
  return (
    <form onSubmit={submit}>
      <TextInput
        label={t('userName')}
        name="username"
        size="sm"
        defaultValue={known}
        autoComplete="username"
        autoCapitalize="none"
        spellCheck={false}
        autoFocus={known === ''}
      />
      <TextInput
        label={t('password')}
        name="password"
        size="sm"
        type="password"
        autoComplete="current-password"
        autoFocus={known !== ''}
        error={refusal?.message}
      />
      <FormButtons action={t('signIn')} isBusy={isBusy} onCancel={onCancel} />
    </form>
  )
}
