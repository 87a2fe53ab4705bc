// Schema 11: details of VRFs, tags, custom fields, numbers and their pools. All three columns are null if a row
// has no details. If it has details, only the title may be null.

const tables = ['vrfs', 'tags', 'custom_fields', 'number_pools', 'number_claims', 'past_numbers']

export const details0011 = tables
  .map(
    table => `
ALTER TABLE ${table} ADD COLUMN details_title TEXT;
ALTER TABLE ${table} ADD COLUMN details_tags TEXT;
ALTER TABLE ${table} ADD COLUMN details_custom_fields TEXT;
`,
  )
  .join('')
