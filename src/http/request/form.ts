// Reads a multipart/form-data body. The parser is fed in chunks, so that a large file does not block the node.
import { setImmediate } from 'node:timers/promises'
import type { BusboyInstance } from '@fastify/busboy'
import { IMPORT_FILES_MAX } from '../../lib/index.js'
import { ApiError } from '../answer/api-error.js'

export type FormPart = {
  readonly name: string
  /** null if the part is not a file. */
  readonly fileName: string | null
  readonly content: Buffer
}
type ParsedPart = Omit<FormPart, 'content'> & {
  readonly isBase64: boolean
  readonly chunks: Buffer[]
}

/** This does not count the first IMPORT_FILES_MAX files. */
const PARTS_MAX = 16
const CHUNK_BYTES = 64 << 10

/**
 * @param body is overwritten with the contents of the parts, so that a large file is not held twice
 * @param type the request's Content-Type
 * @throws ApiError 400
 */
export async function readForm(body: Buffer, type: string): Promise<FormPart[]> {
  const parts = await parse(body, type).catch(error => {
    throw error instanceof ApiError ? error : damaged()
  })
  let end = 0
  return parts.map(({ name, fileName, isBase64, chunks }) => {
    const start = end
    for (const chunk of chunks) end += chunk.copy(body, end)
    const content = body.subarray(start, end)
    return {
      name,
      fileName,
      content: isBase64 ? Buffer.from(content.toString('latin1'), 'base64') : content,
    }
  })
}

async function parse(body: Buffer, type: string): Promise<ParsedPart[]> {
  const { Busboy } = await import('@fastify/busboy')
  // Text fields are read as files too, because the caller wants their bytes.
  const options = { isPartAFile: () => true, preservePath: true }
  const parser = new Busboy({ headers: { 'content-type': type }, ...options })
  const parts: ParsedPart[] = []
  let hasFailed = false
  let isComplete = false
  const fail = (): void => {
    hasFailed = true
  }
  parser.on('error', fail)
  parser.on('finish', () => {
    isComplete = true
  })
  parser.on('file', (name, stream, fileName: string | undefined, encoding) => {
    const chunks: Buffer[] = []
    parts.push({ name, fileName: fileName ?? null, isBase64: encoding === 'base64', chunks })
    stream.on('data', chunk => chunks.push(chunk)).on('error', fail)
  })
  for (let at = 0; at < body.length && !hasFailed; at += CHUNK_BYTES) {
    parser.write(body.subarray(at, at + CHUNK_BYTES))
    await setImmediate()
    const fileCount = parts.filter(({ fileName }) => fileName !== null).length
    if (partsSeenBy(parser) - Math.min(fileCount, IMPORT_FILES_MAX) > PARTS_MAX) throw tooMany()
  }
  parser.end()
  // The parser does no I/O, so it has done all that it will do by the next turn of the event loop.
  await setImmediate()
  const hasAllParts = parts.length === partsSeenBy(parser) && parts.every(({ name }) => name)
  if (hasFailed || !isComplete || !hasAllParts) throw damaged()
  return parts
}

/** The parser skips a part with invalid headers silently. Only its private counter shows that one is missing. */
function partsSeenBy(parser: BusboyInstance): number {
  return (parser as unknown as { _parser: { _nparts: number } })._parser._nparts
}

function tooMany(): ApiError {
  const message = `The form has more than ${PARTS_MAX} parts, apart from up to ${IMPORT_FILES_MAX} files.`
  return new ApiError(400, 'malformed-form', message)
}

function damaged(): ApiError {
  return new ApiError(400, 'malformed-form', 'The form is damaged or was cut off.')
}
