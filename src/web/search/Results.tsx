import { type ReactNode, useEffect, useRef } from 'react'
import { Swatch } from '../addresses/States'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { Unbroken } from '../ui/Unbroken'
import type { Result } from './find'

type Props = {
  readonly results: readonly Result[]
  /** The highlighted result. */
  readonly activeIndex: number
  readonly onActivate: (index: number) => void
  readonly onChoose: (result: Result) => void
}

export function Results({ results, activeIndex, onActivate, onChoose }: Props): ReactNode {
  const list = useRef<HTMLDivElement>(null)
  useEffect(() => {
    list.current?.querySelector(`#found-${activeIndex}`)?.scrollIntoView({ block: 'nearest' })
  }, [activeIndex])
  return (
    <div ref={list} id="found" role="listbox" tabIndex={-1} aria-label={t('results')}>
      {results.map((result, index) => (
        <div key={result.key} role="presentation">
          {results[index - 1]?.group !== result.group && (
            <p className="quiet small" role="presentation">
              {t(result.group)}
            </p>
          )}
          {/* biome-ignore lint/a11y/useKeyWithClickEvents: the search input handles the keyboard */}
          <div
            id={`found-${index}`}
            role="option"
            aria-selected={index === activeIndex}
            tabIndex={-1}
            onPointerMove={() => onActivate(index)}
            onClick={() => onChoose(result)}
          >
            {result.state ? <Swatch state={result.state} /> : <i className="strip-mark" />}
            <span className="found-texts">
              {result.address && (
                <span className="mono">
                  <Unbroken>{result.address}</Unbroken>
                </span>
              )}
              {result.name && <b>{result.name}</b>}
              {result.site && <span className="found-site cut">{result.site}</span>}
              {result.details && <span className="quiet cut">{result.details}</span>}
            </span>
            {/* An option cannot contain a real button, so the whole row acts as one. */}
            {result.creates && <span className="found-action">{t('create')}</span>}
            {result.free !== undefined && (
              <span className="num quiet">{t('nFree', { n: result.free })}</span>
            )}
            <Icon name="enter" size={14} />
          </div>
        </div>
      ))}
    </div>
  )
}
