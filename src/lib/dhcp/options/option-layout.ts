// Which options of a DHCP reply go into which of its fields. The server, the ledger's warnings and the import all ask
// here, so that they agree. As warnings are part of a command's outcome, a change needs a command version.

/** An option, or the part of one that a field has. */
export type SizedOption = readonly [code: number, value: Buffer]

/** In bytes, without each field's end mark. */
export type ReplyRoom = {
  readonly options: number
  /** Of the fields `file` and `sname`, in this order; 0 for one that is in use. */
  readonly spare: readonly number[]
}

export type Layout = {
  /** The field of options, then the spare ones if they are needed. Each keeps the order that was given. */
  readonly fields: readonly (readonly SizedOption[])[]
  readonly unfit: readonly SizedOption[]
}

const VALUE_BYTES_MAX = 255
const HEAD_BYTES = 2
const FILE_ROOM_BYTES = 127
const SNAME_ROOM_BYTES = 63
/** Option 52 says which spare fields have options. */
const OVERLOAD_BYTES = 3
/** Mask, router, DNS servers and times: even a client that ignores option 52 must find them. */
const BASIC_CODES = [1, 3, 6, 51, 58, 59]

/** With code and length. A long value is split (RFC 3396). */
export function optionSizeOf(valueBytes: number): number {
  return valueBytes + HEAD_BYTES * Math.max(1, Math.ceil(valueBytes / VALUE_BYTES_MAX))
}

/** No reply names a server in `sname`. */
export function spareRoomOf({ hasBootFile }: { readonly hasBootFile: boolean }): number[] {
  return [hasBootFile ? 0 : FILE_ROOM_BYTES, SNAME_ROOM_BYTES]
}

/** An option is left out if it does not fit together with those before it. */
export function layOutOptions(options: readonly SizedOption[], room: ReplyRoom): Layout {
  if (sizeOfAll(options) <= room.options) return { fields: [options], unfit: [] }
  const kept: SizedOption[] = []
  const unfit: SizedOption[] = []
  let fields: Layout['fields'] = [[]]
  for (const option of options) {
    const tried = [...kept, option]
    const placed = sizeOfAll(tried) <= room.options ? [tried] : overloaded(tried, room)
    if (placed === null) {
      unfit.push(option)
      continue
    }
    kept.push(option)
    fields = placed
  }
  return { fields, unfit }
}

function sizeOfAll(options: readonly SizedOption[]): number {
  return options.reduce((sum, [, value]) => sum + optionSizeOf(value.length), 0)
}

/** The largest choose first, so that few are split: not every client joins the parts. @returns null if they do not fit */
function overloaded(options: readonly SizedOption[], room: ReplyRoom): SizedOption[][] | null {
  const left = [room.options - OVERLOAD_BYTES, ...room.spare]
  const isBasic = ([code]: SizedOption): boolean => BASIC_CODES.includes(code)
  const others = options.filter(one => !isBasic(one)).sort((a, b) => b[1].length - a[1].length)
  const parts = new Map<SizedOption, readonly (Buffer | null)[]>()
  for (const option of [...options.filter(isBasic), ...others]) {
    const ofOption = partsOf(option[1], left)
    if (ofOption === null) return null
    parts.set(option, ofOption)
    for (const [field, part] of ofOption.entries())
      if (part !== null) left[field] = Number(left[field]) - optionSizeOf(part.length)
  }
  return left.map((_, field) =>
    options.flatMap((option): SizedOption[] => {
      const part = parts.get(option)?.[field]
      return part ? [[option[0], part]] : []
    }),
  )
}

/** What each field takes of the value: all of it, if one has the room. @returns null if some is left over */
function partsOf(value: Buffer, left: readonly number[]): (Buffer | null)[] | null {
  const whole = left.findIndex(bytes => optionSizeOf(value.length) <= bytes)
  if (whole >= 0) return left.map((_, field) => (field === whole ? value : null))
  let taken = 0
  const parts = left.map(bytes => {
    const headBytes = HEAD_BYTES * Math.ceil(bytes / (HEAD_BYTES + VALUE_BYTES_MAX))
    const part = value.subarray(taken, taken + Math.max(0, bytes - headBytes))
    taken += part.length
    return part.length > 0 ? part : null
  })
  return taken > 0 && taken === value.length ? parts : null
}
