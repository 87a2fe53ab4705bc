// Undoes an import, after saying what that deletes and what it restores.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useRef, useState } from 'react'
import { call } from '../api/call'
import { Form } from '../parts/Form'
import { useData } from '../parts/useData'
import { FormPopover } from '../ui/FormPopover'
import { t } from '../ui/i18n'
import { type Import, runImportAction } from './imports'
import { Reason } from './Reason'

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
            <Staying importJob={importJob} />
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

/** Shows only the general rule until the server has answered, or if it refuses the preview. */
function Staying({ importJob: { id } }: Props): ReactNode {
  const query = { would_stay: true, limit: NAMED_MAX + 1 }
  const { data: rows = [] } = useQuery({
    queryKey: ['import-would-stay', id],
    queryFn: () =>
      call({ method: 'GET', path: '/api/v1/imports/{id}/rows', params: { id }, query }).catch(
        () => [],
      ),
    gcTime: 0,
  })
  if (rows.length === 0) return <p className="quiet">{t('undoImportKeeps')}</p>
  return (
    <div>
      <p>{t('undoImportExcept')}</p>
      {rows.slice(0, NAMED_MAX).map(({ row, type, value, reason_parts: parts }) => (
        <p key={`${row} ${type} ${value}`}>
          <span className="mono">{type === 'dhcp' ? `DHCP ${value}` : value}</span>:{' '}
          <Reason parts={parts.slice(1)} />
        </p>
      ))}
      {rows.length > NAMED_MAX && <p>…</p>}
    </div>
  )
}
