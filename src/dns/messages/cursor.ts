// Reads the numbers and names of a DNS message, where dns-packet does not know the records or cannot be trusted with them.

const NAME_BYTES_MAX = 255
const LABEL_BYTES_MAX = 63
const POINTER = 0xc0
/** One for each label. A longer chain of them would cost each name of a message thousands of steps. */
const POINTERS_MAX = 127

/** Every read throws a RangeError if the bytes are not there, or are no name. */
export class Cursor {
  constructor(
    readonly message: Buffer,
    public at: number,
  ) {}

  take(size: number): Buffer {
    return this.message.subarray(this.#advance(size), this.at)
  }

  number(size: number): number {
    return this.message.readUIntBE(this.#advance(size), size)
  }

  /** @returns the position before the step */
  #advance(size: number): number {
    if (this.at + size > this.message.length) throw new RangeError('The message ends too early.')
    this.at += size
    return this.at - size
  }

  sized(): Buffer {
    return this.take(this.number(2))
  }

  /** Follows no pointer, so that a message of many names costs no more than its length. */
  skipName(): this {
    let size = this.number(1)
    for (; size > 0 && size < POINTER; size = this.number(1)) this.at += size
    if (size > 0) this.at += 1
    return this
  }

  /** In canonical wire form: lower case, without compression. */
  name(): Buffer {
    const reader = new Cursor(this.message, this.at)
    let text = ''
    let lowest = this.at
    let pointersLeft = POINTERS_MAX
    for (let size = reader.number(1); size > 0; size = reader.number(1)) {
      if (size >= POINTER) {
        // Each pointer leads further back than the one before, so there is no circle.
        reader.at = (size - POINTER) * 256 + reader.number(1)
        if (reader.at >= lowest) throw new RangeError('A name points forward.')
        if (pointersLeft-- === 0) throw new RangeError('A name has too many pointers.')
        lowest = reader.at
      } else text += String.fromCharCode(size) + reader.take(size).toString('latin1')
      if ((size > LABEL_BYTES_MAX && size < POINTER) || text.length >= NAME_BYTES_MAX)
        throw new RangeError('A name is too long.')
    }
    this.skipName()
    return Buffer.from(`${text.replace(/[A-Z]/g, letter => letter.toLowerCase())}\0`, 'latin1')
  }
}

/** Without a final dot. A byte that no name here can have is written as in a zone file, so a label has no dot. */
export function nameOfWire(wire: Buffer): string {
  const escaped = (byte: string) => `\\${String(byte.charCodeAt(0)).padStart(3, '0')}`
  const labels: string[] = []
  for (let at = 0, size = wire[0]; size; at += 1 + size, size = wire[at])
    labels.push(wire.toString('latin1', at + 1, at + 1 + size).replace(/[^\w*/-]/g, escaped))
  return labels.join('.')
}
