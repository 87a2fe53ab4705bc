import { type ReactNode, useCallback, useRef, useState } from 'react'
import type { Network } from '../networks/tree/tree'
import { FormPopover } from '../ui/FormPopover'
import { t } from '../ui/i18n'
import { GrantsOf } from './GrantLines'

/** For admins: a network's button that lists the grants which cover it. */
export function WhoHasAccess({ network: { vrf, cidr } }: { readonly network: Network }): ReactNode {
  const [isOpen, setOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const anchor = useCallback(() => button.current, [])
  return (
    <>
      <button
        ref={button}
        type="button"
        className="other-view"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {t('access')}
      </button>
      {isOpen && (
        <FormPopover anchor={anchor} label={t('whoHasAccess')} onClose={() => setOpen(false)}>
          <div className="who-has-access" ref={focus} tabIndex={-1}>
            <GrantsOf title={t('whoHasAccess')} note={t('accessByRole')} subject={{ vrf, cidr }} />
          </div>
        </FormPopover>
      )}
    </>
  )
}

/** There is no field to take the focus, without which Escape would leave the page. */
const focus = (element: HTMLElement | null): void => element?.focus()
