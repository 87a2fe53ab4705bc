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

// Swagger UI reads the whole document anew for each operation that is opened, which takes seconds.
const resolveOnlyWhatIsNeeded = ({ fn: { resolveSubtree } }) => ({
  fn: {
    resolveSubtree: (whole, path, options) => resolveSubtree(partFor(whole, path), path, options),
  },
})

// The document with only that path or component, and all that it refers to.
function partFor(whole, path) {
  const part = { ...whole, paths: {}, components: {} }
  const addComponent = (kind, name) => {
    const added = (part.components[kind] ??= {})
    if (name in added) return
    added[name] = whole.components[kind]?.[name]
    // Swagger UI reports one that is missing.
    addReferences(added[name] ?? null)
  }
  const addReferences = value => {
    const references = JSON.stringify(value).matchAll(/"#\\/components\\/(\\w+)\\/([^"/]+)/g)
    for (const [, kind, name] of references) addComponent(kind, name)
  }
  const [section, key, name] = path
  if (section === 'paths') {
    part.paths[key] = whole.paths[key]
    addReferences(part.paths[key])
  } else if (section === 'components') {
    for (const each of name === undefined ? Object.keys(whole.components[key] ?? {}) : [name])
      addComponent(key, each)
  } else return whole
  return part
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
  plugins: [followLinks, resolveOnlyWhatIsNeeded],
})
`
