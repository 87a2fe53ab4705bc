// The items of a list that was typed with commas.
export function commaSeparated(text: string): string[] {
  return text
    .split(',')
    .map(word => word.trim())
    .filter(Boolean)
}
