// Schemas of the exports that are JSON, and of an export's warnings.
import { Type } from '@sinclair/typebox'
import { entryKinds, WARNINGS_KEPT_MAX, warningCodes } from '../../../../export/index.js'

const open = { additionalProperties: true }

export const JsonExport = Type.Union([
  Type.Object(
    {
      revision: Type.Integer(),
      entries: Type.Array(Type.Object({ entry: Type.String({ enum: [...entryKinds] }) }, open)),
    },
    { description: 'The format `json`. The other fields of an entry depend on its type.' },
  ),
  Type.Object({ Dhcp4: Type.Object({}, open) }, { description: 'The format `kea`.' }),
])

export const ExportWarnings = Type.Object(
  {
    total: Type.Integer(),
    warnings: Type.Array(
      Type.Object({
        code: Type.String({ enum: [...warningCodes] }),
        subject: Type.String({ description: 'The address, range or CIDR concerned.' }),
        value: Type.String({ description: 'The name or address that the message mentions.' }),
        message: Type.String(),
      }),
      { description: `The first ${WARNINGS_KEPT_MAX}.` },
    ),
  },
  { title: 'ExportWarnings' },
)
