// The script that starts Swagger UI. It follows OpenAPI links, so a value from a response (such as a new id) is
// prefilled in the endpoints that need it next.

/** @param documentUrl URL of the OpenAPI document */
export const docsScript = (documentUrl: string) => `'use strict'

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
  url: ${JSON.stringify(documentUrl)},
  dom_id: '#swagger-ui',
  deepLinking: true,
  docExpansion: 'none',
  tryItOutEnabled: true,
  validatorUrl: null,
  plugins: [followLinks],
})
`
