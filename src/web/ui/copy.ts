/** Copies text to the clipboard. @returns whether it worked; browsers require a user gesture */
export async function copy(text: string): Promise<boolean> {
  if (navigator.clipboard) {
    try {
      await navigator.clipboard.writeText(text)
      return true
    } catch {
      return false
    }
  }
  // Fallback for plain HTTP, where navigator.clipboard is unavailable.
  const field = document.createElement('textarea')
  field.value = text
  const previousFocus = document.activeElement as HTMLElement | null
  document.body.append(field)
  field.select()
  const isCopied = document.execCommand('copy')
  field.remove()
  previousFocus?.focus()
  return isCopied
}
