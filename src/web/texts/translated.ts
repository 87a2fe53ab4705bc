// Model translations that nobody has reviewed yet. Each language has one file with all the console's texts.
import type { Text } from '../look/words'

/** Missing keys fall back to English. */
type Some = { readonly [key: string]: Text }

export const translated = {
  de: async (): Promise<Some> => (await import('./de.json')).default,
  fr: async (): Promise<Some> => (await import('./fr.json')).default,
  es: async (): Promise<Some> => (await import('./es.json')).default,
}
