// JSON in a header, which can have only visible ASCII.

export function headerJson(value: object): string {
  return JSON.stringify(value).replace(/[^ -~]/g, escaped)
}

function escaped(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
}
