// The global search box, available on every page and usable by keyboard alone.
import { ActionIcon } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import {
  type KeyboardEvent,
  type ReactNode,
  useCallback,
  useEffect,
  useEffectEvent,
  useRef,
  useState,
} from 'react'
import { indexing } from '../api/call'
import { NewNetworkForm } from '../networks/NewNetworkForm'
import { useDebounced } from '../parts/useDebounced'
import { FormPopover } from '../ui/FormPopover'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { isField } from '../ui/keys'
import { navigate } from '../ui/route'
import { useScreen } from '../ui/screen'
import {
  type Found,
  type NewPrefix,
  nothingFound,
  type Result,
  SHOWN_MAX,
  searchQuery,
} from './find'
import { Results } from './Results'

const DEBOUNCE_MS = 60

/** The dialog stays mounted, because mounting it on open would lose the first keystrokes. */
export function Search(): ReactNode {
  const dialog = useRef<HTMLDialogElement>(null)
  const input = useRef<HTMLInputElement>(null)
  const button = useRef<HTMLButtonElement>(null)
  const anchor = useCallback(() => button.current, [])
  const [newPrefix, setNewPrefix] = useState<NewPrefix>()
  const isPhone = useScreen('phone')
  const [text, setText] = useState('')
  const [activeIndex, setActiveIndex] = useState(0)
  // Typing on or closing the search withdraws an Enter that waits for its results.
  const [isEnterWaiting, setEnterWaiting] = useState(false)
  const debouncedText = useDebounced(text.trim(), DEBOUNCE_MS)
  // Whether the node is still building its search index.
  const isIndexing = indexing.use()
  /** The text for which "show all" was chosen. */
  const [expandedText, setExpandedText] = useState<string>()
  const showsAll = expandedText === debouncedText
  const {
    data: found = nothingFound,
    isFetching,
    isPlaceholderData,
    error,
  } = useQuery({
    ...searchQuery(debouncedText, showsAll),
    placeholderData: previous => (debouncedText === '' ? nothingFound : previous),
  })
  const { results } = found

  const open = (): void => {
    dialog.current?.showModal()
    input.current?.select()
  }
  const close = (): void => dialog.current?.close()
  useEffect(() => {
    const onGlobalKeyDown = (event: globalThis.KeyboardEvent): void => {
      const isCtrlK = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'k'
      if (!isCtrlK && (event.key !== '/' || isField(event.target))) return
      event.preventDefault()
      dialog.current?.showModal()
      input.current?.select()
    }
    addEventListener('keydown', onGlobalKeyDown)
    return () => removeEventListener('keydown', onGlobalKeyDown)
  }, [])

  const choose = (result: Result | undefined): void => {
    if (!result) return
    close()
    setNewPrefix(result.creates)
    if (!result.creates) navigate(result.to)
  }
  const closeForm = (): void => setNewPrefix(undefined)
  // Until the answer to the typed text arrives, the list still has the results of the text before.
  const areResultsCurrent =
    debouncedText === text.trim() && !isPlaceholderData && (results.length > 0 || !isFetching)
  const openActiveResult = useEffectEvent(() => choose(results[activeIndex]))
  useEffect(() => {
    if (!isEnterWaiting || !areResultsCurrent) return
    setEnterWaiting(false)
    openActiveResult()
  }, [isEnterWaiting, areResultsCurrent])
  const onEnter = (): void => {
    if (areResultsCurrent) choose(results[activeIndex])
    else {
      setActiveIndex(0)
      setEnterWaiting(true)
    }
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.nativeEvent.isComposing) return
    if (event.key === 'ArrowDown') setActiveIndex(Math.min(results.length - 1, activeIndex + 1))
    else if (event.key === 'ArrowUp') setActiveIndex(Math.max(0, activeIndex - 1))
    else if (event.key === 'Enter') onEnter()
    else return
    event.preventDefault()
  }
  return (
    <>
      <button ref={button} type="button" className="search-button" onClick={open}>
        <Icon name="search" />
        <span className="cut">{t(isPhone ? 'search' : 'searchPlaceholder')}</span>
        {!isPhone && <kbd>Ctrl K</kbd>}
      </button>
      {newPrefix && (
        <FormPopover anchor={anchor} label={t('newNetwork')} onClose={closeForm}>
          <NewNetworkForm
            key={`${newPrefix.vrf} ${newPrefix.cidr}`}
            initial={newPrefix}
            onCancel={closeForm}
            onDone={({ id }) => {
              closeForm()
              setText('')
              navigate(`networks/${id}`)
            }}
          />
        </FormPopover>
      )}
      <dialog
        ref={dialog}
        className="search"
        aria-label={t('search')}
        closedby="any"
        onClose={() => setEnterWaiting(false)}
      >
        <div className="search-head">
          <Icon name="search" size={18} />
          <input
            ref={input}
            type="text"
            role="combobox"
            aria-expanded={results.length > 0}
            aria-controls="found"
            aria-activedescendant={results[activeIndex] && `found-${activeIndex}`}
            aria-label={t('searchPlaceholder')}
            autoComplete="off"
            spellCheck={false}
            value={text}
            onChange={event => {
              setText(event.currentTarget.value)
              setActiveIndex(0)
              setEnterWaiting(false)
            }}
            onKeyDown={onKeyDown}
          />
          <ActionIcon aria-label={t('close')} onClick={close}>
            <Icon name="cross" />
          </ActionIcon>
        </div>
        <Results
          results={results}
          activeIndex={activeIndex}
          onActivate={setActiveIndex}
          onChoose={choose}
        />
        {results.length > 0 && (
          <Count
            found={found}
            onShowAll={
              showsAll
                ? undefined
                : () => {
                    setExpandedText(debouncedText)
                    input.current?.focus()
                  }
            }
          />
        )}
        {error && (
          <p className="nothing" role="alert">
            {error.message}
          </p>
        )}
        {!error && debouncedText !== '' && results.length === 0 && (isIndexing || !isFetching) && (
          <p className="nothing" role="status">
            {isIndexing ? t('indexing') : t('notFound', { text: debouncedText })}
          </p>
        )}
      </dialog>
    </>
  )
}

type CountProps = { readonly found: Found; readonly onShowAll: (() => void) | undefined }

function Count({ found: { shown, total, isTotalMinimum }, onShowAll }: CountProps): ReactNode {
  const isCut = shown < total || isTotalMinimum
  const text = isTotalMinimum ? 'foundAtLeast' : isCut ? 'foundSome' : 'foundCount'
  return (
    <footer className="quiet">
      <span aria-live="polite">{t(text, { shown, n: Math.max(shown, total) })}</span>
      {isCut && onShowAll && (
        <button type="button" className="word-button" onClick={onShowAll}>
          {t('foundShowAll')}
        </button>
      )}
      {shown >= SHOWN_MAX && isCut && <span>{t('foundNarrow')}</span>}
    </footer>
  )
}
