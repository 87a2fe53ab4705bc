// How the changes of import sources are named and described; a part of `actionNames`.
import type { Image } from '../../ledger/index.js'

const source = (verb: string) => (image: Image) => `${verb} import source ${image.name}`

export const sourceActionNames = {
  'source.created': { office: 'CREATE', event: 'source_created', details: source('Created') },
  'source.updated': { office: 'UPDATE', event: 'source_updated', details: source('Updated') },
  'source.deleted': { office: 'DELETE', event: 'source_deleted', details: source('Forgot') },
}
