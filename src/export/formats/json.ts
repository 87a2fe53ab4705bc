// Exports entries as JSON, with all fields unchanged.
import { entryKinds } from '../entry.js'
import type { Format } from '../format.js'

export const json: Format = {
  mediaType: 'application/json; charset=utf-8',
  extension: 'json',
  kinds: entryKinds,
  open({ revision }) {
    let separator = '\n'
    return {
      head: `{"revision":${revision},"entries":[`,
      write: entries =>
        entries
          .map(entry => {
            const text = separator + JSON.stringify(entry)
            separator = ',\n'
            return text
          })
          .join(''),
      end: '\n]}\n',
    }
  },
}
