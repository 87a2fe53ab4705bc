// Finds the defined tenant, site or role that a label's value stands for. A definition counts only if it has a name.
import { tagValue } from '../../../lib/index.js'
import type { LabelKey } from '../../space/networks/tag-forms.js'
import type { Tag } from './entities.js'

export type DefinedLabel = {
  /** What follows the `=` of its tag. */
  readonly value: string
  readonly name: string
}

export class DefinedLabels {
  readonly #bySpelling = new Map<string, DefinedLabel>()
  readonly #byForm = new Map<string, DefinedLabel>()

  /** @param tags in id order, because the oldest definition wins a tie */
  constructor(
    key: LabelKey,
    tags: readonly Tag[],
    private readonly formOf: (text: string) => string,
  ) {
    const labels = tags.flatMap(({ name: tag, details }) => {
      const value = tagValue([tag], key)
      return value !== null && details?.title ? [{ value, name: details.title }] : []
    })
    for (const field of ['value', 'name'] as const)
      for (const label of labels) {
        const spelling = label[field]
        const form = formOf(spelling)
        if (!this.#bySpelling.has(spelling)) this.#bySpelling.set(spelling, label)
        if (!this.#byForm.has(form)) this.#byForm.set(form, label)
      }
  }

  /** An exact spelling counts more than a similar one, and a slug counts more than a name. */
  find(text: string): DefinedLabel | null {
    if (this.#bySpelling.size === 0) return null
    return this.#bySpelling.get(text) ?? this.#byForm.get(this.formOf(text)) ?? null
  }
}
