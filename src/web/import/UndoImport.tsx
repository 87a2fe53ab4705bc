// Undoes an import, after saying what that deletes and what it restores.
import { Button } from '@mantine/core'
import { type ReactNode, useRef, useState } from 'react'
import { FormPopover } from '../look/FormPopover'
import { t } from '../look/i18n'
import { Form } from '../parts/Form'
import { useData } from '../parts/useData'
import { type Import, runImportAction } from './imports'

const NAMED_MAX = 8

type Props = { readonly importJob: Import }

export function UndoImport({ importJob }: Props): ReactNode {
  const button = useRef<HTMLButtonElement>(null)
  const [isAsking, setAsking] = useState(false)
  const close = (): void => setAsking(false)
  const question = t('undoImportAsk', { name: importJob.name ?? importJob.kind })
  return (
    <>
      <Button ref={button} variant="default" onClick={() => setAsking(true)}>
        {t('undoChange')}
      </Button>
      {isAsking && (
        <FormPopover anchor={() => button.current} label={question} onClose={close}>
          <Form
            className="edit undo-import"
            button={t('undoImport')}
            onCancel={close}
            send={() => runImportAction(importJob.id, 'undo')}
          >
            <h2 tabIndex={-1} ref={heading => heading?.focus()}>
              {question}
            </h2>
            <Affected importJob={importJob} result="add" />
            <Affected importJob={importJob} result="change" />
            <p className="quiet">{t('undoImportKeeps')}</p>
          </Form>
        </FormPopover>
      )}
    </>
  )
}

function Affected({ importJob, result }: Props & { readonly result: 'add' | 'change' }): ReactNode {
  const n = importJob.summary[result]
  const rows = useData(
    ['import-rows', 'undo', importJob.id, result],
    {
      path: '/api/v1/imports/{id}/rows',
      params: { id: importJob.id },
      query: { result, limit: NAMED_MAX },
    },
    n > 0,
  )
  if (n === 0) return null
  return (
    <p>
      {t(result === 'add' ? 'undoImportDeletes' : 'undoImportRestores', { n })}{' '}
      <span className="mono">
        {rows?.map(({ value }) => value).join(', ')}
        {n > NAMED_MAX && ', …'}
      </span>
    </p>
  )
}
