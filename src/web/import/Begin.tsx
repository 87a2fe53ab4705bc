import { Button } from '@mantine/core'
import { type DragEvent, type ReactNode, useRef, useState } from 'react'
import { exportUrl, Refusal } from '../api/call'
import { Link } from '../look/Link'
import { exactly, t, when } from '../look/words'
import { type Column, List } from '../parts/List'
import { SentencePage } from '../parts/Page'
import { useData } from '../parts/useData'
import { say } from '../texts/import'
import { type Import, isUnderWay, send } from './imports'

/** The import start page: a drop zone above the list of earlier imports. */
export function Begin(): ReactNode {
  const imports = useData<readonly Import[]>(['imports'], 'api/v1/imports')
  return (
    <SentencePage title={t('importExport')} sentence={say('bringFile')}>
      <DropZone />
      {imports !== undefined && imports.length > 0 && (
        <>
          <h2>{say('before')}</h2>
          <List label={say('before')} rows={imports} columns={columns()} keyOf={({ id }) => id} />
        </>
      )}
      <h2>{say('takeOut')}</h2>
      <div className="bar">
        {['xlsx', 'csv', 'json'].map(format => (
          <a key={format} className="word-button" href={exportUrl({ format })} download>
            {say('everythingAs', { format: format.toUpperCase() })}
          </a>
        ))}
      </div>
    </SentencePage>
  )
}

const columns = (): Column<Import>[] => [
  {
    title: say('file'),
    cell: ({ id, name, kind }) => (
      <Link to={`import/${id}`} className="row-link">
        <b>{name ?? kind}</b>
      </Link>
    ),
  },
  { title: say('isNow'), cell: one => stateOf(one) },
  { title: say('byWhom'), cell: ({ actor }) => actor },
  {
    title: say('atTime'),
    looks: 'quiet num',
    cell: ({ created_at: time }) => (
      <time dateTime={time} title={exactly(time)}>
        {when(time)}
      </time>
    ),
  },
]

function stateOf(one: Import): string {
  const { state, made, kept } = one
  if (state === 'applied' || state === 'stopped') return say('nMade', { n: made })
  if (state === 'undone') return kept === 0 ? say('isBack') : say('someStay', { n: kept })
  return isUnderWay(one) ? say('underWay') : say('notYet')
}

export function DropZone(): ReactNode {
  const input = useRef<HTMLInputElement>(null)
  const [isOver, setOver] = useState(false)
  const [name, setName] = useState<string>()
  const [refusal, setRefusal] = useState<string>()
  const take = async (file: File | undefined): Promise<void> => {
    if (file === undefined) return
    setName(file.name)
    setRefusal(undefined)
    try {
      await send(file)
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      setRefusal(error.message)
    } finally {
      setName(undefined)
    }
  }
  const drop = (event: DragEvent): void => {
    event.preventDefault()
    setOver(false)
    void take(event.dataTransfer.files[0])
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the button in it does the same with the keyboard
    <div
      className="drop-zone"
      data-over={isOver || undefined}
      onDragOver={event => {
        event.preventDefault()
        setOver(true)
      }}
      onDragLeave={() => setOver(false)}
      onDrop={drop}
    >
      <p>{name === undefined ? say('dropHere') : say('reading', { name })}</p>
      <Button disabled={name !== undefined} onClick={() => input.current?.click()}>
        {say('chooseFile')}
      </Button>
      <input
        ref={input}
        type="file"
        className="unseen"
        tabIndex={-1}
        aria-label={say('file')}
        onChange={event => {
          void take(event.currentTarget.files?.[0])
          event.currentTarget.value = ''
        }}
      />
      <p className="quiet small">{say('anyFile')}</p>
      {refusal && (
        <p className="wrong-word" role="alert">
          {refusal}
        </p>
      )}
    </div>
  )
}
