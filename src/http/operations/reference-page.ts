// The OpenAPI document as one HTML page, without a script: for reading, searching and printing.
import { escapeHtml } from '../answer/html.js'
import {
  type Json,
  type OpenApiDocument,
  type OpenApiOperation,
  type OpenApiParameter,
  resolveResponse,
} from './openapi.js'

const style = `
body { font: 16px/1.5 system-ui, sans-serif; margin: 0 auto; max-width: 60rem; padding: 1rem; color: #222 }
code, pre { font: 14px/1.5 ui-monospace, monospace }
pre { background: #f4f4f4; padding: .75rem; overflow-x: auto }
table { border-collapse: collapse; width: 100% }
th, td { text-align: left; vertical-align: top; padding: .25rem .75rem .25rem 0; border-bottom: 1px solid #ddd }
section { margin: 2rem 0; border-top: 2px solid #eee }
.method { color: #fff; background: #246; border-radius: .25rem; padding: .1rem .5rem; margin-right: .5rem }
nav li { margin: .1rem 0 }
`

export function referencePage(document: OpenApiDocument): string {
  const operations = Object.entries(document.paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ path, method, operation })),
  )
  const groups = document.tags.map(({ name: tag, description: note }) => ({
    tag,
    note,
    operations: operations.filter(({ operation }) => operation.tags.includes(tag)),
  }))
  const title = `${document.info.title} ${document.info.version}`
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(title)}</title>
<style>${style}</style>
</head>
<body>
<h1>${escapeHtml(title)}</h1>
${String(document.info.description).split('\n\n').map(paragraph).join('')}
<p>Machine-readable: <a href="/openapi.json">openapi.json</a>. To try it out: <a href="/docs">docs</a>.</p>
<nav>${groups.map(({ tag, operations: groupOperations }) => `<h3>${escapeHtml(tag)}</h3><ul>${groupOperations.map(contentsLine).join('')}</ul>`).join('')}</nav>
${groups.map(({ tag, note, operations: groupOperations }) => `<h2>${escapeHtml(tag)}</h2>${note === '' ? '' : `<pre>${escapeHtml(note)}</pre>`}${groupOperations.map(one => operationSection(one, document)).join('')}`).join('\n')}
<h2>Schemas</h2>
${Object.entries(document.components.schemas).map(schemaSection).join('\n')}
</body>
</html>
`
}

const paragraph = (text: string) => `<p>${escapeHtml(text)}</p>`

type OperationAtPath = {
  readonly path: string
  readonly method: string
  readonly operation: OpenApiOperation
}

function contentsLine({ path, method, operation }: OperationAtPath): string {
  return `<li><a href="#${operation.operationId}"><code>${method.toUpperCase()} ${escapeHtml(path)}</code></a> ${escapeHtml(operation.summary)}</li>`
}

function operationSection(
  { path, method, operation }: OperationAtPath,
  document: OpenApiDocument,
): string {
  const body = operation.requestBody?.content['application/json']
  const responses = Object.entries(operation.responses).map(([status, response]) => {
    const content = Object.entries(resolveResponse(document, response).content ?? {})
    const shapes = content.map(([type, { schema }]) => `${type}: ${schemaSummary(schema as Json)}`)
    return `<tr><td>${status}</td><td>${escapeHtml(response.description)}</td><td>${shapes.join('<br>')}</td></tr>`
  })
  return `<section id="${operation.operationId}">
<h3><code><span class="method">${method.toUpperCase()}</span>${escapeHtml(path)}</code></h3>
<p>${escapeHtml(operation.summary)}.${operation.description === undefined ? '' : ` ${escapeHtml(operation.description)}`}</p>
${operation.parameters.length === 0 ? '' : `<table>${operation.parameters.map(parameterRow).join('')}</table>`}
${body === undefined ? '' : `<p>Body: ${schemaSummary(body.schema as Json)}</p><pre>${escapeHtml(JSON.stringify(body.example, null, 2))}</pre>`}
<table><tr><th>Status</th><th>Meaning</th><th>Body</th></tr>${responses.join('')}</table>
</section>`
}

function parameterRow(parameter: OpenApiParameter): string {
  const description = parameter.description ?? parameter.schema.description ?? ''
  return `<tr><td><code>${escapeHtml(parameter.name)}</code></td><td>${parameter.in}</td><td>${schemaSummary(parameter.schema)}</td><td>${escapeHtml(String(description))}</td></tr>`
}

function schemaSection([name, schema]: [string, Json]): string {
  const required = (schema.required as string[] | undefined) ?? []
  const rows = Object.entries((schema.properties as { [name: string]: Json }) ?? {}).map(
    ([field, property]) =>
      `<tr><td><code>${escapeHtml(field)}</code></td><td>${required.includes(field) ? 'required' : ''}</td><td>${schemaSummary(property)}</td><td>${escapeHtml(String(property.description ?? ''))}</td></tr>`,
  )
  return `<section id="schema-${name}"><h3>${escapeHtml(name)}</h3>
<p>${escapeHtml(String(schema.description ?? ''))}</p>
<table>${rows.join('')}</table></section>`
}

/** A schema in a few words, as HTML. */
function schemaSummary(schema: Json): string {
  if (typeof schema.$ref === 'string') {
    const name = schema.$ref.split('/').at(-1) ?? ''
    return `<a href="#schema-${name}">${escapeHtml(name)}</a>`
  }
  if (Array.isArray(schema.anyOf)) return (schema.anyOf as Json[]).map(schemaSummary).join(' or ')
  if (schema.type === 'array') return `array of ${schemaSummary((schema.items as Json) ?? {})}`
  const type = Array.isArray(schema.type) ? schema.type.join(' or ') : String(schema.type ?? 'any')
  const limits = ['minimum', 'exclusiveMinimum', 'maximum', 'minLength', 'maxLength', 'maxItems']
    .filter(key => schema[key] !== undefined)
    .map(key => `${key} ${schema[key]}`)
  const values = Array.isArray(schema.enum) ? [schema.enum.join(' | ')] : []
  return escapeHtml([type, ...limits, ...values].join(', '))
}
