// Import types and API calls. The browser keeps the file and uploads it again whenever an option changes.

import { call, Refusal } from '../api/call'
import { queryClient } from '../api/client'
import { grantsAt } from '../api/rights'
import { hasPermission, knownSession } from '../api/session'
import { makeStore } from '../api/store'
import type { Answer } from '../api/types'
import { showError } from '../ui/Notice'
import { navigate } from '../ui/route'

/**
 * What an import does with a row. `same`: it already exists. `left-out`: skipped, which is not an error. Only the run
 * of an import source has `missing` and `remove`.
 */
export const results = [
  'add',
  'change',
  'missing',
  'remove',
  'same',
  'left-out',
  'refused',
] as const
export type Result = (typeof results)[number]

export type Import = Answer<'GET', '/api/v1/imports/{id}'>
/** A column of the file. `use` is the field that it maps to. */
export type Column = Import['columns'][number]
export type Row = Answer<'GET', '/api/v1/imports/{id}/rows'>[number]

/** A cell that the user corrected. */
export type Cell = {
  readonly sheet: string | null
  readonly row: number
  readonly column: string
  readonly text: string
}
/** The user's import options: column mapping, corrected cells and so on. */
export type Choices = {
  readonly columns: { readonly [title: string]: string }
  readonly cells: readonly Cell[]
  /** How to treat objects that already exist: `fill`, `overwrite` or `keep`. */
  readonly existing?: string
  /** Whether every row of an export counts, also against changes that were made since. */
  readonly restore?: boolean
  /** Whether empty cells of our own format clear their fields, whatever columns it has. */
  readonly clear_empty?: boolean
  /** For the rows that name none. */
  readonly vrf?: string
  readonly encoding?: string
  /** How to read dates like 5/4/2030. */
  readonly day_order?: string
  /** Whether to import active DHCP leases too. */
  readonly leases?: boolean
  /** Whether addresses that lie in no network are imported without one. */
  readonly outside?: boolean
  /** Whether the zone of a zone file is created. */
  readonly zones?: boolean
  /** The name of a zone file's zone. */
  readonly origin?: string | undefined
  /** The addresses of the machine that dnsmasq ran on, with commas. */
  readonly old_server?: string
}

const noChoices: Choices = { columns: {}, cells: [] }

/** Whoever manages nothing in the default VRF begins with one of their own. */
export function firstChoices(): Choices {
  const session = knownSession()
  const vrfs = grantsAt(session, 'manage').flatMap(({ scope }) => scope.vrf ?? [])
  const vrf = hasPermission(session, 'update') || vrfs.includes('default') ? undefined : vrfs[0]
  return vrf ? { ...noChoices, vrf } : noChoices
}

/** One import's file and options. A reload loses them, after which the plan can only be applied as it is. */
type Upload = { readonly id: string; readonly file: File; readonly choices: Choices }
export const currentUpload = makeStore<Upload | null>(null)

export const isUnderWay = ({ state }: Import): boolean =>
  state === 'applying' || state === 'undoing'

/** Uploads the file for planning and opens the preview. @throws Refusal if the file cannot be parsed */
export async function uploadFile(file: File, choices: Choices = firstChoices()): Promise<void> {
  const form = new FormData()
  form.set('file', file, file.name)
  form.set('choices', JSON.stringify(choices))
  const previousUpload = currentUpload.get()
  const planned = await call({ method: 'POST', path: '/api/v1/imports', body: form })
  queryClient.setQueryData(['import', planned.id], planned)
  const isReplan = previousUpload?.file === file
  // Do both in the same tick, or the page would briefly show a read-only plan.
  currentUpload.set({ id: planned.id, file, choices })
  navigate(`import/${planned.id}`, { replace: isReplan })
  // Delete the superseded plan.
  if (isReplan) void deleteImport(previousUpload.id)
  void queryClient.invalidateQueries({ queryKey: ['imports'] })
}

/** Option changes still waiting for the node's response. */
const pendingChoices = makeStore(noChoices)
export const usePendingChoices = pendingChoices.use
export const useIsPlanning = (): boolean => pendingChoices.use() !== noChoices

/** The corrected cells, including those that the preview does not have yet. */
export function useCorrections(): readonly Cell[] {
  const saved = currentUpload.use()?.choices ?? noChoices
  return mergeChoices(saved, pendingChoices.use()).cells
}

let queue: Promise<unknown> = Promise.resolve()

/** Replans the file with a changed option. Calls are queued, as the user may change another before the response. */
export function changeChoices(change: Partial<Choices>): void {
  const merged = mergeChoices(pendingChoices.get(), change)
  pendingChoices.set(merged)
  queue = queue
    .then(() => replan(change))
    .catch(error => showError((error as Error).message))
    .finally(() => pendingChoices.get() === merged && pendingChoices.set(noChoices))
}

async function replan(change: Partial<Choices>): Promise<void> {
  const previousUpload = currentUpload.get()
  if (previousUpload === null) throw new Error('There is no file any more.')
  await uploadFile(previousUpload.file, mergeChoices(previousUpload.choices, change))
}

const mergeChoices = (choices: Choices, change: Partial<Choices>): Choices => ({
  ...choices,
  ...change,
  columns: { ...choices.columns, ...change.columns },
  cells: [
    ...choices.cells.filter(cell => !change.cells?.some(later => isSameCell(cell, later))),
    ...(change.cells ?? []),
  ],
})

const isSameCell = (one: Cell, other: Cell): boolean =>
  one.sheet === other.sheet && one.row === other.row && one.column === other.column

export async function runImportAction(id: string, action: 'apply' | 'undo'): Promise<void> {
  const updated = await call({
    method: 'POST',
    path: `/api/v1/imports/{id}/${action}`,
    params: { id },
  })
  queryClient.setQueryData(['import', id], updated)
  void queryClient.invalidateQueries({ queryKey: ['imports'] })
}

async function deleteImport(id: string): Promise<void> {
  try {
    await call({ method: 'DELETE', path: '/api/v1/imports/{id}', params: { id } })
  } catch (error) {
    // The node deletes old previews by itself.
    if (!(error instanceof Refusal && error.status === 404)) throw error
  }
}

/** Downloads the refused rows as CSV, with the reason in the last column, so they can be fixed and reimported. */
export async function saveRefused({ id, name, columns }: Import): Promise<void> {
  const rows = await call({
    method: 'GET',
    path: '/api/v1/imports/{id}/rows',
    params: { id },
    query: { result: 'refused' },
  })
  const head = columns.length > 0 ? columns.map(({ title }) => title) : ['value']
  const lines = rows.map(({ cells, value, reason }) => [...(cells ?? [value]), reason ?? ''])
  const text = [[...head, 'reason'], ...lines]
    .map(line => line.map(toCsvCell).join(','))
    .join('\r\n')
  const link = document.createElement('a')
  // The byte order mark tells spreadsheet programs that the file is UTF-8.
  link.href = URL.createObjectURL(new Blob(['\ufeff', text], { type: 'text/csv' }))
  link.download = `refused-${(name ?? 'import').replace(/\.\w+$/, '')}.csv`
  link.click()
  URL.revokeObjectURL(link.href)
}

function toCsvCell(cell: string): string {
  // The apostrophe keeps a spreadsheet from running the cell as a formula; an import removes it again.
  const text = /^[=+\-@]/.test(cell) ? `'${cell}` : cell
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
