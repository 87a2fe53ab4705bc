// The part of the copy form that asks where one network is copied to.
import { Checkbox } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { Field } from '../parts/Form'
import { t } from '../ui/i18n'

type Props = {
  /** The name of the field. It is absent from the form while the network is left out. */
  readonly name: string
  readonly cidr: string
  /** The network whose next free block is used if the field is empty. */
  readonly parent: string | undefined
}

export function CopyTarget({
  name,
  cidr,
  parent,
  autoFocus,
}: Props & { readonly autoFocus?: true }): ReactNode {
  const length = cidr.split('/')[1] ?? ''
  return (
    <Field
      name={name}
      label={t('copyTo', { cidr })}
      description={
        parent === undefined
          ? t('copyNeedsTarget', { length })
          : t('copyNextFree', { length, cidr: parent })
      }
      styles={{ description: { color: 'var(--ink)', fontSize: 13 } }}
      autoFocus={autoFocus}
      required={parent === undefined}
    />
  )
}

export function OptionalCopyTarget({
  isProposed,
  ...target
}: Props & { readonly isProposed: boolean }): ReactNode {
  const [isCopied, setCopied] = useState(isProposed)
  const { cidr } = target
  return (
    <>
      <Checkbox
        label={t('copyAlso', { cidr })}
        checked={isCopied}
        onChange={event => setCopied(event.currentTarget.checked)}
      />
      {isCopied ? <CopyTarget {...target} /> : <p>{t('copyLeftOut', { cidr })}</p>}
    </>
  )
}
