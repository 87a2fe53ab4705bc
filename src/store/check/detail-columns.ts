// Checks that the `details_*` columns (title, tags, custom fields) are set or null together, and that their JSON is
// valid.
import { type ColumnRule, invalidJsonSql } from './column-rule.js'

const tables = {
  vrfs: 'VRF',
  tags: 'Tag',
  custom_fields: 'Custom field',
  number_pools: 'Number pool',
  number_claims: 'Number',
  past_numbers: 'Number',
}

export const detailColumns: readonly ColumnRule[] = Object.entries(tables).map(([table, noun]) => ({
  table,
  noun,
  message: 'has details that cannot be read',
  violation: `(details_tags IS NULL) <> (details_custom_fields IS NULL)
      OR (details_tags IS NULL AND details_title IS NOT NULL)
      OR (${invalidJsonSql('details_tags', 'array')})
      OR (${invalidJsonSql('details_custom_fields', 'object')})`,
}))
