// Parses the text of a filter as the type of its field. All APIs share these spellings.
import { type CustomField, isDate } from '../../ledger/index.js'
import { becauseIt, foldCase, type Reason } from '../../lib/index.js'

const DECIMAL = /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i

/** Case is ignored, because Python and PowerShell write `True`. @returns null for any other text */
export function parseFlag(text: string): boolean | null {
  const word = text.trim().toLowerCase()
  if (word === 'true' || word === '1') return true
  return word === 'false' || word === '0' ? false : null
}

/** @returns null unless the text is a finite decimal number */
export function parseDecimal(text: string): number | null {
  const number = Number(text)
  return DECIMAL.test(text.trim()) && Number.isFinite(number) ? number : null
}

/** The choice with exactly this spelling, or else the first that differs only in case. */
export function findChoice(text: string, choices: readonly string[]): string | undefined {
  if (choices.includes(text)) return text
  return choices.find(choice => foldCase(choice) === foldCase(text.trim()))
}

/** @returns the value as `String` writes a stored one, or the reason why the field cannot have it */
export function parseFieldValue(
  text: string,
  { fieldType, fieldOptions }: CustomField,
): string | Reason {
  switch (fieldType) {
    case 'text':
      return text
    case 'number':
      return parseDecimal(text)?.toString() ?? becauseIt('number')
    case 'boolean':
      return parseFlag(text)?.toString() ?? becauseIt('true-or-false')
    case 'date':
      return isDate(text.trim()) ? text.trim() : becauseIt('day-format')
    case 'select': {
      const choices = fieldOptions ?? []
      return findChoice(text, choices) ?? becauseIt('one-of', { choices: choices.join(', ') })
    }
  }
}
