/** Normalizes text for comparison: lower case and NFC, because macOS writes `é` as two code points. */
export const normalizeForSearch = (text: string): string => text.toLowerCase().normalize('NFC')
