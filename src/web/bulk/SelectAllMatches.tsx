// Selects every match of a list's filter, including those that are not loaded. The selection is a fixed set of ids, so
// an edit that changes what the filter matches still reaches each row once.
import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { type ReactNode, useEffect, useRef } from 'react'
import { readChangeable } from '../api/rights'
import { hasPermission, useSession } from '../api/session'
import { t } from '../ui/i18n'
import { type Kind, ROWS_MAX, selectAll } from './selection'

export type Matches = {
  /** Identifies the filter. */
  readonly key: string
  /** undefined if the node does not count them. */
  readonly count: number | undefined
  /** Reads the matches anew. It may leave out the ids if `count` exceeds ROWS_MAX, and those that nobody can edit. */
  readonly read: (signal: AbortSignal) => Promise<{ ids: readonly string[]; count: number }>
}

type Props = { readonly kind: Kind; readonly matches: Matches }

/** Render it with `key={matches.key}`, so that an answer for an earlier filter is dropped. */
export function SelectAllMatches({ kind, matches }: Props): ReactNode {
  const mayChangeAll = hasPermission(useSession(), 'update')
  const reading = useRef<AbortController>(null)
  useEffect(() => () => reading.current?.abort(), [])
  const { mutate, isPending, error } = useMutation({
    networkMode: 'always',
    mutationFn: async () => {
      reading.current = new AbortController()
      const { signal } = reading.current
      const { ids, count } = await matches.read(signal)
      if (count > ROWS_MAX) throw new Error(t('bulkTooMany', { n: ROWS_MAX }))
      const changeable = mayChangeAll ? ids : [...(await readChangeable(ids, signal))]
      signal.throwIfAborted()
      if (changeable.length === 0 && count > 0) throw new Error(t('bulkLeftOut', { n: count }))
      selectAll(kind, changeable, count - changeable.length)
    },
  })
  return (
    <>
      <Button variant="default" aria-busy={isPending} onClick={() => isPending || mutate()}>
        {matches.count === undefined
          ? t('bulkSelectEvery')
          : t('bulkSelectAll', { n: matches.count })}
        {isPending && ' …'}
      </Button>
      {error && (
        <span className="wrong-word" role="alert">
          {error.message}
        </span>
      )}
    </>
  )
}
