// The script that starts Swagger UI. It follows OpenAPI links, so a value from a response (such as a new id) is
// prefilled in the endpoints that need it next.
import { documentChoices } from './documents.js'

function choiceLines(publicPath: string): string {
  const quoted = JSON.stringify
  return documentChoices
    .map(
      ({ name, label, url }) =>
        `  { name: ${quoted(name)}, label: ${quoted(label)}, url: ${quoted(publicPath + url)} },`,
    )
    .join('\n')
}

/** @param publicPath the prefix under which a proxy serves this node */
export const docsScript = (publicPath: string): string => `'use strict'

const choices = [
${choiceLines(publicPath)}
]
const asked = new URLSearchParams(location.search).get('api')
const chosen = choices.find(({ name }) => name === asked) ?? choices[0]

for (const choice of choices) {
  const link = document.createElement('a')
  link.href = '?api=' + choice.name
  link.textContent = choice.label
  if (choice === chosen) link.setAttribute('aria-current', 'page')
  document.getElementById('apis').append(link)
}

const followLinks = {
  statePlugins: {
    spec: {
      wrapActions: {
        setResponse: (original, { specSelectors, specActions }) => (path, method, response) => {
          const { paths } = specSelectors.specJson().toJS()
          const links = paths[path]?.[method]?.responses?.[response.status]?.links ?? {}
          for (const { operationId, parameters } of Object.values(links))
            for (const [name, expression] of Object.entries(parameters)) {
              const [, header, field] = /^\\$response\\.(?:header\\.(.+)|body#\\/(\\w+))$/.exec(expression)
              const value = header ? response.headers[header.toLowerCase()] : response.body[field]
              specActions.changeParam(placeOf(paths, operationId), name, 'path', value)
            }
          return original(path, method, response)
        },
      },
    },
  },
}

function placeOf(paths, id) {
  for (const [path, operations] of Object.entries(paths))
    for (const [method, { operationId }] of Object.entries(operations))
      if (operationId === id) return [path, method]
}

SwaggerUIBundle({
  url: chosen.url,
  dom_id: '#swagger-ui',
  deepLinking: true,
  docExpansion: 'none',
  tryItOutEnabled: true,
  validatorUrl: null,
  plugins: [followLinks],
})
`
