// Validates the test server's responses against the OpenAPI document that the same server publishes.
import { Ajv2020, type ValidateFunction } from 'ajv/dist/2020.js'
import { LARGE_COUNT } from '../../../src/http/answer/large-counts.js'
import {
  type OpenApiDocument,
  type OpenApiOperation,
  resolveResponse,
} from '../../../src/http/operations/openapi.js'
import { undeclaredHeaders } from './openapi-headers.js'

/** A field that is declared as an integer must also be exact in JavaScript; otherwise it is a `largeCount`. */
export const numberFormats = {
  int64: { type: 'number', validate: Number.isSafeInteger },
  double: true,
} as const

export class OpenApiValidator {
  static readonly #cache = new Map<string, OpenApiValidator>()

  readonly #ajv: Ajv2020
  readonly #validators = new Map<string, ValidateFunction>()
  readonly #matchers = new Map<string, RegExp>()

  /**
   * @param options the server options that the document depends on, as a cache key: each distinct document is fetched
   * and compiled once per process
   */
  static async at(url: string, options = ''): Promise<OpenApiValidator> {
    const key = `${new URL(url).pathname} ${options}`
    const validator =
      OpenApiValidator.#cache.get(key) ??
      new OpenApiValidator((await (await fetch(url)).json()) as OpenApiDocument)
    OpenApiValidator.#cache.set(key, validator)
    return validator
  }

  private constructor(readonly document: OpenApiDocument) {
    // Another test checks that the schemas themselves are valid.
    const code = { optimize: false }
    this.#ajv = new Ajv2020({
      strict: false,
      allErrors: true,
      validateSchema: false,
      // Compiles a shared schema once, and not into every response that refers to it.
      inlineRefs: false,
      code,
      formats: numberFormats,
    })
    this.#ajv.addKeyword({
      keyword: LARGE_COUNT,
      type: 'number',
      schema: false,
      validate: Number.isInteger,
    })
    for (const pattern of Object.keys(document.paths))
      this.#matchers.set(pattern, new RegExp(`^${pattern.replace(/\{\w+\}/g, '[^/]+')}$`))
    this.#ajv.addSchema({ ...document, $id: 'api' })
  }

  operation(method: string, path: string): { operation: OpenApiOperation; pointer: string } | null {
    const [pathWithoutQuery = ''] = path.split('?', 1)
    for (const [pattern, matcher] of this.#matchers) {
      const operation = this.document.paths[pattern]?.[method.toLowerCase()]
      if (operation !== undefined && matcher.test(pathWithoutQuery))
        return { operation, pointer: `/paths/${escapePointer(pattern)}/${method.toLowerCase()}` }
    }
    return null
  }

  /** @returns how the response differs from the document, or null. Undocumented paths are not checked. */
  findMismatch(method: string, path: string, status: number, type: string | null, body: string) {
    const found = this.operation(method, path)
    if (found === null) return null
    const declared = found.operation.responses[status]
    if (declared === undefined) return `${method} ${path}: status ${status} is not documented`
    const response = resolveResponse(this.document, declared)
    const types = Object.keys(response.content ?? {})
    const [firstType] = types
    if (firstType === undefined) return body === '' ? null : `${status} should have no body`
    const mediaType = type?.split(';', 1)[0] ?? ''
    if (firstType !== 'application/octet-stream' && !types.includes(mediaType))
      return `${method} ${path}: ${status} should be ${types.join(' or ')}, not ${type}`
    if (mediaType !== 'application/json' || found.operation.operationId === 'openApi') return null
    const place = declared.$ref?.slice(1) ?? `${found.pointer}/responses/${status}`
    const pointer = `${place}/content/application~1json/schema`
    const validate = this.#validator(pointer)
    if (validate(JSON.parse(body))) return null
    return `${method} ${path}: ${status} is not as documented: ${this.#ajv.errorsText(validate.errors)}: ${body.slice(0, 300)}`
  }

  /** @param sent the names of the response's headers @returns the headers that the document lacks, or null */
  findHeaderMismatch(
    method: string,
    path: string,
    status: number,
    sent: Iterable<string>,
  ): string | null {
    const operation = this.operation(method, path)?.operation
    const declared = operation?.responses[status]
    if (operation === undefined || declared === undefined) return null
    const faults = undeclaredHeaders(operation, resolveResponse(this.document, declared), sent)
    if (faults.length === 0) return null
    return `${operation.operationId} (${status}) ${faults.join(', ')}: declare it in the route's \`sends\`, \`takes\` or \`conditional\``
  }

  #validator(pointer: string): ValidateFunction {
    const cached = this.#validators.get(pointer)
    if (cached !== undefined) return cached
    const compiled = this.#ajv.compile({ $ref: `api#${encodeURI(pointer)}` })
    this.#validators.set(pointer, compiled)
    return compiled
  }
}

/** Escapes one segment of a JSON Pointer (RFC 6901). */
function escapePointer(text: string): string {
  return text.replaceAll('~', '~0').replaceAll('/', '~1')
}
