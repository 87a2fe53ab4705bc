// Reads a multipart/form-data body. Node's parser copies and examines every byte in one go, which blocks the node for
// seconds with a large file. So the contents are cut out first, and it gets only the headers of the parts.
import { IMPORT_FILES_MAX } from '../../lib/index.js'
import { ApiError } from '../answer/api-error.js'

export type FormPart = {
  readonly name: string
  /** null if the part is not a file. */
  readonly fileName: string | null
  readonly content: Buffer
}

/** This does not count the first IMPORT_FILES_MAX files. */
const PARTS_MAX = 16
const HEAD_BYTES_MAX = 16 << 10
const HEAD_END = '\r\n\r\n'

/** @param type the request's Content-Type @throws ApiError 400 */
export async function readForm(body: Buffer, type: string): Promise<FormPart[]> {
  const boundary = /;\s*boundary="?([^";]+)/i.exec(type)?.[1]?.trimEnd()
  if (boundary === undefined) throw damaged()
  const parts = splitParts(body, `--${boundary}`)
  const heads = parts.map(({ head }) => `--${boundary}${head}${HEAD_END}\r\n`).join('')
  const withoutContents = Buffer.from(`${heads}--${boundary}--\r\n`, 'latin1')
  const form = await new Response(withoutContents, { headers: { 'Content-Type': type } })
    .formData()
    .catch(() => null)
  const entries = [...(form ?? [])]
  if (form === null || entries.length !== parts.length) throw damaged()
  return entries.map(([name, value], index) => {
    const { head, content } = parts[index] as RawPart
    const isBase64 = /^content-transfer-encoding:\s*base64/im.test(head)
    return {
      name,
      fileName: typeof value === 'string' ? null : value.name,
      content: isBase64 ? Buffer.from(content.toString('latin1'), 'base64') : content,
    }
  })
}

/** `head` runs from the end of the delimiter to the end of the last header. */
type RawPart = { readonly head: string; readonly content: Buffer }

/** RFC 2046, section 5.1.1. @throws ApiError 400 */
function splitParts(body: Buffer, delimiter: string): RawPart[] {
  const parts: RawPart[] = []
  const first = body.indexOf(delimiter)
  if (first < 0) throw damaged()
  for (let from = first + delimiter.length; body.toString('latin1', from, from + 2) !== '--'; ) {
    const fileCount = parts.filter(({ head }) => /\bfilename\*?=/i.test(head)).length
    if (parts.length - Math.min(fileCount, IMPORT_FILES_MAX) === PARTS_MAX)
      throw new ApiError(
        400,
        'malformed-form',
        `The form has more than ${PARTS_MAX} parts, apart from up to ${IMPORT_FILES_MAX} files.`,
      )
    const to = body.indexOf(`\r\n${delimiter}`, from)
    const headBytes = body.subarray(from, from + HEAD_BYTES_MAX).indexOf(HEAD_END)
    if (headBytes < 0 || to < from + headBytes) throw damaged()
    parts.push({
      head: body.toString('latin1', from, from + headBytes),
      content: body.subarray(from + headBytes + HEAD_END.length, to),
    })
    from = to + '\r\n'.length + delimiter.length
  }
  return parts
}

function damaged(): ApiError {
  return new ApiError(400, 'malformed-form', 'The form is damaged or was cut off.')
}
