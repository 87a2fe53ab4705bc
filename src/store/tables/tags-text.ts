// Tags are stored as JSON, with a fast path for the common empty list.

export function tagsToText(tags: readonly string[]): string {
  return tags.length === 0 ? '[]' : JSON.stringify(tags)
}

export function textToTags(text: string): readonly string[] {
  return text === '[]' ? [] : JSON.parse(text)
}
