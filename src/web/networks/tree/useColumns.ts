// Decides which optional columns the tree shows: those that the user has chosen, or else those that have values.
import { useMemo, useState } from 'react'
import { useScreen } from '../../ui/screen'
import {
  allColumns,
  type Column,
  columnsWithValues,
  rememberColumns,
  rememberedColumns,
} from '../columns'
import { isFullyLoaded, type NetworkTreeData } from './tree'
import type { OpenTree } from './useOpenTree'

/** A small window has room for this many automatic columns. */
const SMALL_SCREEN_COLUMNS_MAX = 5

export type ColumnChoice = {
  readonly shown: readonly Column[]
  readonly isAutomatic: boolean
  /** `undefined` returns to the automatic choice. */
  readonly choose: (columns: readonly Column[] | undefined) => void
}

/** @param matches the networks that the rows are made from, which a filter may have loaded from the node */
export function useColumns({ forest, within }: OpenTree, matches: NetworkTreeData): ColumnChoice {
  const [chosen, setChosen] = useState(rememberedColumns)
  const filled = useFilledColumns(forest, matches)
  const isNarrow = useScreen('narrow')
  const isSmall = useScreen('small')
  const wanted = chosen ?? (isSmall ? filled.slice(0, SMALL_SCREEN_COLUMNS_MAX) : filled)
  const fitting = isNarrow ? wanted.filter(name => name === 'free') : wanted
  return {
    // On a network's page the tree stands beside the map, without the optional columns.
    shown: within === undefined ? fitting : [],
    isAutomatic: chosen === undefined,
    choose: columns => {
      rememberColumns(columns)
      setChosen(columns)
    },
  }
}

/**
 * A large plan is loaded in parts. A column then stays once any part had a value for it, so that collapsing and
 * filtering do not make it come and go.
 */
function useFilledColumns(forest: NetworkTreeData, matches: NetworkTreeData): readonly Column[] {
  const [seen, setSeen] = useState<readonly Column[]>([])
  const loaded = useMemo(
    () => [...columnsWithValues(forest), ...columnsWithValues(matches)],
    [forest, matches],
  )
  const isComplete = useMemo(() => isFullyLoaded(forest), [forest])
  const filled = allColumns.filter(
    name => loaded.includes(name) || (!isComplete && seen.includes(name)),
  )
  if (filled.join() !== seen.join()) setSeen(filled)
  return filled
}
