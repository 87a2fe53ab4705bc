// Reads the labels of a form from the page, so that no form needs a table of them.
import type { Refusal } from '../api/refusal'
import { type Labels, withLabels } from '../errors/field-labels'

/** The API's fields that an element stands for: those in its `data-field`, and its name. */
export const fieldsOf = (element: HTMLElement): string[] =>
  `${element.dataset.field ?? ''} ${element.getAttribute('name') ?? ''}`.split(' ').filter(Boolean)

function labelsOf(form: HTMLFormElement | null): Labels {
  const labels = new Map<string, string>()
  for (const element of form?.querySelectorAll<HTMLInputElement>('[name], [data-field]') ?? []) {
    // The label of one choice is not that of its field.
    if (element.type === 'radio') continue
    const caption = element.labels?.[0] ?? element.querySelector('legend, label')
    const label = (element.ariaLabel ?? caption?.textContent)?.trim()
    if (label)
      for (const field of fieldsOf(element)) if (!labels.has(field)) labels.set(field, label)
  }
  return labels
}

/** Returns a copy of the refusal whose message names the form's labels. */
export const inWordsOfForm = (refusal: Refusal, form: HTMLFormElement | null): Refusal =>
  refusal.withMessage(withLabels(refusal.message, refusal.field, labelsOf(form)))
