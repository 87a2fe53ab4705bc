import { Button } from '@mantine/core'
import { type DragEvent, type ReactNode, useRef, useState } from 'react'
import { Refusal } from '../api/call'
import { Field, Form } from '../parts/Form'
import { type Column, List } from '../parts/List'
import { SummaryPage } from '../parts/Page'
import { useData } from '../parts/useData'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { ExportLinks } from './ExportLinks'
import { firstChoices, type Import, isUnderWay, uploadFile } from './imports'
import { SourceList } from './SourceList'
import { withoutFlags } from './without-flags'

/** The import start page: a drop zone, the sources, past imports, and export links. */
export function ImportStart(): ReactNode {
  const imports = useData(['imports'], { path: '/api/v1/imports' })
  return (
    <SummaryPage title={t('importExport')} headline={t('importYourData')}>
      <DropZone />
      <SourceList />
      {imports !== undefined && imports.length > 0 && (
        <>
          <h2>{t('pastImports')}</h2>
          <List
            label={t('pastImports')}
            rows={imports}
            columns={columns()}
            keyOf={({ id }) => id}
          />
        </>
      )}
      <h2>{t('export')}</h2>
      <ExportLinks />
    </SummaryPage>
  )
}

const columns = (): Column<Import>[] => [
  {
    title: t('file'),
    cell: ({ id, name, kind, source }) => (
      <Link to={`import/${id}`} className="row-link">
        <b>{name ?? kind}</b>
        {source && <span className="quiet">{` · ${t('source')} ${source}`}</span>}
      </Link>
    ),
  },
  { title: t('importState'), cell: importJob => statusText(importJob) },
  { title: t('by'), cell: ({ actor }) => actor },
  {
    title: t('importedWhen'),
    cellClass: 'quiet num',
    cell: ({ created_at: time }) => (
      <time dateTime={time} title={exactTime(time)}>
        {formatRelativeTime(time)}
      </time>
    ),
  },
]

function statusText(importJob: Import): string {
  const { state, made: changeCount, kept: notUndoneCount } = importJob
  if (state === 'applied' || state === 'stopped') return t('nChangesMade', { n: changeCount })
  if (state === 'undone')
    return notUndoneCount === 0 ? t('importUndone') : t('importPartlyUndone', { n: notUndoneCount })
  return isUnderWay(importJob) ? t('underWay') : t('notImported')
}

export function DropZone(): ReactNode {
  const input = useRef<HTMLInputElement>(null)
  const [isDraggedOver, setDraggedOver] = useState(false)
  const [uploadingName, setUploadingName] = useState<string>()
  const [errorMessage, setErrorMessage] = useState<string>()
  const [unnamedZone, setUnnamedZone] = useState<File>()
  const upload = async (file: File | undefined): Promise<void> => {
    if (file === undefined) return
    setUploadingName(file.name)
    setErrorMessage(undefined)
    setUnnamedZone(undefined)
    try {
      await uploadFile(file)
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      if (error.field === 'origin') setUnnamedZone(file)
      else setErrorMessage(withoutFlags(error.message))
    } finally {
      setUploadingName(undefined)
    }
  }
  const drop = (event: DragEvent): void => {
    event.preventDefault()
    setDraggedOver(false)
    void upload(event.dataTransfer.files[0])
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users have the button inside
    <div
      className="drop-zone"
      data-over={isDraggedOver || undefined}
      onDragOver={event => {
        event.preventDefault()
        setDraggedOver(true)
      }}
      onDragLeave={() => setDraggedOver(false)}
      onDrop={drop}
    >
      <p>{uploadingName === undefined ? t('dropHere') : t('reading', { name: uploadingName })}</p>
      <Button disabled={uploadingName !== undefined} onClick={() => input.current?.click()}>
        {t('chooseFile')}
      </Button>
      <input
        ref={input}
        type="file"
        className="unseen"
        tabIndex={-1}
        aria-label={t('file')}
        onChange={event => {
          void upload(event.currentTarget.files?.[0])
          event.currentTarget.value = ''
        }}
      />
      <p className="quiet small">{t('supportedFiles')}</p>
      {unnamedZone && (
        <Form
          button={t('importShowPreview')}
          send={readField =>
            uploadFile(unnamedZone, { ...firstChoices(), origin: readField('origin') })
          }
        >
          <Field
            name="origin"
            label={t('importOrigin')}
            description={t('importLacksOrigin', { name: unnamedZone.name })}
            placeholder="lab.example"
            autoFocus
            required
          />
        </Form>
      )}
      {errorMessage && (
        <p className="wrong-word" role="alert">
          {errorMessage}
        </p>
      )}
    </div>
  )
}
