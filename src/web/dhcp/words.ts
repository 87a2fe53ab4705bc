/** The items of a typed list. Spaces or commas separate them, also the comma of a Chinese keyboard. */
export function wordsIn(text: string): string[] {
  return text.match(/[^\s,，]+/g) ?? []
}
