// The undo behind every Undo button. The node undoes the whole action; this module asks first where that is needed,
// and reports what the node did.
import { queryClient } from '../api/client'
import { loadWording, Refusal } from '../api/refusal'
import { withdrawWarnings, withdrawWarningsOf } from '../api/warnings'
import { t } from '../ui/i18n'
import { showError, showNotice } from '../ui/Notice'
import { navigate } from '../ui/route'
import { type Counts, lossCountOf, sentencesOf } from './counts'
import { ask, openQuestion, type Question } from './question'
import { type Conflicts, previewUndo, type Result, sendUndo, type Undo } from './requests'

/** A request that takes longer than this opens the dialog, in which the user can stop waiting. */
const QUIET_WAIT_MS = 1_500

type Options = {
  /** Asks even before a single network or pool is deleted. A notice need not, because its object has just been created. */
  readonly asksBeforeDeleting?: boolean
}

/** There is one dialog, so each undo waits for the one before it. */
let queue: Promise<unknown> = Promise.resolve()

/**
 * Undoes the action that the revision belongs to, shows the outcome, and refreshes the cached data. It never rejects.
 * @returns whether the action is undone, apart from any conflicts that the user chose to skip
 */
export function undoAction(revision: number, options: Options = {}): Promise<boolean> {
  const outcome = queue.then(() => new UndoRun(revision).run(options))
  queue = outcome
  return outcome
}

/** One click on Undo, with the questions and requests that follow from it. */
class UndoRun {
  #undo: Undo
  #hasSent = false
  /** The counts of each request that has undone something. */
  readonly #done: Counts[] = []

  constructor(revision: number) {
    this.#undo = { revision, skipsConflicts: false }
  }

  async run(options: Options): Promise<boolean> {
    try {
      const preview = await this.#preview()
      if (preview instanceof Refusal) return await this.#handleRefusal(preview)
      if (needsQuestion(preview, options) && !(await ask(questionOf(preview)))) return false
      return await this.#send(preview)
    } catch {
      // A preview fails only when the user stops waiting for it, which needs no message.
      if (this.#hasSent) showError([...this.#doneSentences(), t('undoUnknown')].join(' '))
      return false
    } finally {
      if (this.#hasSent) void queryClient.invalidateQueries()
    }
  }

  #preview(): Promise<Result | Refusal | undefined> {
    return whileWaiting(t('undoChecking'), signal => previewUndo(this.#undo, signal))
  }

  #doneSentences(): string[] {
    return sentencesOf(this.#done, 'done')
  }

  async #send(preview?: Result): Promise<boolean> {
    this.#hasSent = true
    const result = await whileWaiting(t('undoWorking'), signal => sendUndo(this.#undo, signal))
    if (result instanceof Refusal) return this.#handleRefusal(result)
    // The user has already confirmed the warnings of the preview.
    withdrawWarnings(preview?.warnings)
    if (result.state === 'running') {
      navigate(`import/${result.import_id}`)
      return false
    }
    this.#done.push(result.counts)
    if (result.state === 'interrupted') return this.#offerToContinue(result, preview)
    if (result.skipped_count === 0) withdrawWarningsOf(this.#undo.revision)
    const skipped = result.skipped_count > 0 ? [t('undoSkipped', { n: result.skipped_count })] : []
    showNotice([t('undone'), ...this.#doneSentences(), ...skipped].join(' '))
    return true
  }

  async #offerToContinue(result: Result, preview: Result | undefined): Promise<boolean> {
    void queryClient.invalidateQueries()
    const causes = result.error ? [await reasonOf(result.error)] : []
    const doubts = result.error?.details.outcome === 'unknown' ? [t('undoPartUnknown')] : []
    const isConfirmed = await ask({
      title: t('undoInterrupted'),
      facts: [...causes, ...this.#doneSentences()],
      consequences: [t('undoRemaining', { n: result.remaining_count }), ...doubts],
      button: t('undoContinue'),
    })
    return isConfirmed && this.#send(preview)
  }

  async #handleRefusal(refusal: Refusal): Promise<boolean> {
    if (refusal.code === 'undo-conflicts') return this.#offerTheRest(refusal.fields as Conflicts)
    showError([...this.#doneSentences(), refusal.message].join(' '))
    return false
  }

  async #offerTheRest(refusal: Conflicts): Promise<boolean> {
    const { conflicts, conflict_count: count, undoable_count: undoableCount } = refusal
    this.#undo = { ...this.#undo, skipsConflicts: true }
    const preview = undoableCount > 0 ? await this.#preview() : undefined
    const rest = preview instanceof Refusal ? undefined : preview
    const unlistedCount = count - conflicts.length
    const isConfirmed = await ask({
      title: t('undoConflicts', { n: count }),
      facts: this.#doneSentences(),
      conflicts: await Promise.all(
        conflicts.map(async each => ({ subject: each.subject, reason: await reasonOf(each) })),
      ),
      consequences: [
        ...(unlistedCount > 0 ? [t('andMore', { n: unlistedCount })] : []),
        ...(undoableCount > 0 ? [t('undoRestPossible', { n: undoableCount })] : []),
        ...sentencesOf(rest ? [rest.counts] : [], 'planned'),
      ],
      warnings: rest?.warnings ?? [],
      button: undoableCount > 0 ? t('undoRest') : undefined,
    })
    return isConfirmed && this.#send(rest)
  }
}

/** Without a preview, nothing is known about the size of the undo, so the user is asked then too. */
function needsQuestion(preview: Result | undefined, options: Options): boolean {
  if (preview === undefined || preview.import_id !== undefined) return true
  const { network, pool, 'number-pool': numberPool } = preview.counts.deleted
  if (options.asksBeforeDeleting && (network || pool || numberPool)) return true
  return lossCountOf(preview.counts) > 1 || Boolean(preview.warnings?.length)
}

function questionOf(preview: Result | undefined): Question {
  const question = { title: t('undoAsk'), button: t('undoChange') }
  if (preview === undefined) return { ...question, consequences: [t('undoNoPreview')] }
  const exceptions = preview.import_id === undefined ? [] : [t('undoImportKeeps')]
  return {
    ...question,
    consequences: [...sentencesOf([preview.counts], 'planned'), ...exceptions],
    warnings: preview.warnings ?? [],
  }
}

async function reasonOf({ code, message, details }: NonNullable<Result['error']>): Promise<string> {
  const word = await loadWording().catch(() => undefined)
  return word?.({ code, fields: details, english: message }) ?? message
}

/** Runs a request, and shows the title if it is slow. Closing the dialog aborts the request and its retries. */
async function whileWaiting<Answer>(
  title: string,
  request: (signal: AbortSignal) => Promise<Answer>,
): Promise<Answer> {
  const stopping = new AbortController()
  const showTitle = (): void => openQuestion.set({ title, answer: stop })
  const stop = (): void => {
    stopping.abort()
    openQuestion.set(null)
  }
  const timer = setTimeout(showTitle, QUIET_WAIT_MS)
  try {
    return await request(stopping.signal)
  } finally {
    clearTimeout(timer)
    openQuestion.set(null)
  }
}
