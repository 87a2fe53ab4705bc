// Normalizes text for searching, comparing and sorting.

/** Lowercases and converts to NFC, since macOS may write `é` as a letter plus a combining accent. */
export function foldCase(text: string): string {
  return text.toLowerCase().normalize('NFC')
}
