// The state that an undo shares with its dialog.
import { makeStore } from '../api/store'
import type { Warning } from '../api/warnings'

/** What the dialog shows. All texts are already in the user's language. */
export type Question = {
  readonly title: string
  /** The sentences that stand above the conflicts. */
  readonly facts?: readonly string[]
  readonly conflicts?: readonly { readonly subject: string; readonly reason: string }[]
  /** The sentences that say what the button will do. */
  readonly consequences?: readonly string[]
  readonly warnings?: readonly Warning[]
  /** The label of the button that goes on. Without one, the dialog can only be closed. */
  readonly button?: string | undefined
}

type OpenQuestion = Question & { readonly answer: (isConfirmed: boolean) => void }

export const openQuestion = makeStore<OpenQuestion | null>(null)

/** Shows the question, and resolves to whether the user confirmed it. */
export async function ask(question: Question): Promise<boolean> {
  const isConfirmed = await new Promise<boolean>(answer =>
    openQuestion.set({ ...question, answer }),
  )
  openQuestion.set(null)
  return isConfirmed
}
