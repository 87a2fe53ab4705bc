// Undoes an import, after saying what the node's preview would delete, restore and leave.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useRef, useState } from 'react'
import { callWithWarnings } from '../api/call'
import { Form } from '../parts/Form'
import { useData } from '../parts/useData'
import { FormPopover } from '../ui/FormPopover'
import { t } from '../ui/i18n'
import { PreviewWarnings } from '../ui/Warnings'
import { type Import, type Row, runImportAction } from './imports'
import { Reason } from './Reason'

const NAMED_MAX = 8

type Props = { readonly importJob: Import }

export function UndoImport({ importJob }: Props): ReactNode {
  const button = useRef<HTMLButtonElement>(null)
  const [isAsking, setAsking] = useState(false)
  const close = (): void => setAsking(false)
  const { name, kind } = importJob
  const question = kind === 'copy' ? t('undoCopyAsk') : t('undoImportAsk', { name: name ?? kind })
  return (
    <>
      <Button ref={button} variant="default" onClick={() => setAsking(true)}>
        {t('undoChange')}
      </Button>
      {isAsking && (
        <FormPopover anchor={() => button.current} label={question} onClose={close}>
          <Question importJob={importJob} question={question} onClose={close} />
        </FormPopover>
      )}
    </>
  )
}

type QuestionProps = Props & { readonly question: string; readonly onClose: () => void }

/** The button appears only once the preview has answered, so that nobody confirms a guess. */
function Question({ importJob, question, onClose }: QuestionProps): ReactNode {
  const { id } = importJob
  const isCopy = importJob.kind === 'copy'
  const request = {
    path: '/api/v1/imports/{id}/rows',
    params: { id },
    query: { would_stay: true },
  } as const
  const { data, error, isPending } = useQuery({
    queryKey: ['import-would-stay', id],
    queryFn: ({ signal }) => callWithWarnings(request, { signal }),
    gcTime: 0,
  })
  if (isPending)
    return (
      <p className="edit undo-import quiet" role="status">
        {t('undoChecking')}
      </p>
    )
  const staying = data?.answer
  return (
    <Form
      className="edit undo-import"
      button={t(isCopy ? 'undoCopy' : 'undoImport')}
      onCancel={onClose}
      send={() => runImportAction(id, 'undo')}
    >
      <h2 tabIndex={-1} ref={heading => heading?.focus()}>
        {question}
      </h2>
      {error && <p className="wrong-word">{error.message}</p>}
      {staying?.length === 0 && (
        <>
          <Affected importJob={importJob} result="add" />
          <Affected importJob={importJob} result="change" />
        </>
      )}
      {staying?.length ? (
        <Staying rows={staying} isCopy={isCopy} />
      ) : (
        <p className="quiet">{t('undoImportKeeps')}</p>
      )}
      <PreviewWarnings warnings={data?.warnings} />
    </Form>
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

type StayingProps = { readonly rows: readonly Row[]; readonly isCopy: boolean }

function Staying({ rows, isCopy }: StayingProps): ReactNode {
  return (
    <div>
      <p>{t('undoImportStays', { n: rows.length })}</p>
      {rows.slice(0, NAMED_MAX).map(({ row, type, value, reason_parts: parts }) => (
        <p key={`${row} ${type} ${value}`}>
          <span className="mono">{type === 'dhcp' ? `DHCP ${value}` : value}</span>:{' '}
          <Reason parts={parts.slice(1)} />
        </p>
      ))}
      {rows.length > NAMED_MAX && <p>{t('andMore', { n: rows.length - NAMED_MAX })}</p>}
      <p>{t(isCopy ? 'undoCopyRest' : 'undoImportRest')}</p>
    </div>
  )
}
