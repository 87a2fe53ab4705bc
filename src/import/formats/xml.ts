// Parses XML into a tree. Custom entities are not supported, which rules out entity expansion attacks.
import { SaxesParser } from 'saxes'
import { FileRefused } from '../refusal.js'

const DEPTH_MAX = 64

export class Element {
  readonly children: Element[] = []
  text = ''

  constructor(
    /** Without the namespace prefix. */
    readonly name: string,
    readonly attributes: Readonly<Record<string, string>>,
    /** Its line number in the file. */
    readonly row: number,
  ) {}

  /** Direct children with that name. */
  all(name: string): Element[] {
    return this.children.filter(child => child.name === name)
  }

  /** Text of the first child with that name, or ''. */
  textOf(name: string): string {
    return this.all(name)[0]?.text.trim() ?? ''
  }

  /** Descendants with that name, in document order. Does not search inside a match. */
  *below(name: string): Generator<Element> {
    for (const child of this.children) {
      if (child.name === name) yield child
      else yield* child.below(name)
    }
  }
}

/** @throws FileRefused */
export function parseXml(text: string): Element {
  const parser = new SaxesParser()
  const root = new Element('', {}, 1)
  const open = [root]
  parser.on('opentag', ({ name, attributes }) => {
    if (open.length > DEPTH_MAX) throw new Error('it is nested too deeply')
    const element = new Element(name.replace(/^.*:/, ''), attributes, parser.line)
    open.at(-1)?.children.push(element)
    open.push(element)
  })
  parser.on('closetag', () => open.pop())
  parser.on('text', piece => {
    const element = open.at(-1)
    if (element !== undefined) element.text += piece
  })
  parser.on('error', error => {
    throw error
  })
  try {
    parser.write(text).close()
  } catch (error) {
    const why = (error as Error).message.slice(0, 200)
    throw new FileRefused('file-not-readable', `The XML is damaged or was cut off: ${why}.`)
  }
  return root
}
