// The members of an element that tests use in Playwright's `evaluate`. The DOM library is not loaded, because it would
// declare the browser's globals for the program too. React's types, which tap imports, declare `Element` as empty.
interface Element {
  readonly clientWidth: number
  readonly scrollWidth: number
  readonly scrollHeight: number
  readonly previousSibling: unknown
  readonly ownerDocument: {
    createRange(): Pick<Element, 'getBoundingClientRect'> & { selectNode(node: unknown): void }
  }
  getAttribute(name: string): string | null
  getBoundingClientRect(): { readonly left: number; readonly right: number }
  scrollTo(x: number, y: number): void
}
