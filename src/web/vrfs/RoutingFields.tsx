// The form fields for a VRF's route distinguisher (RD) and route targets.
import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import type { Api } from '../api/types'
import { Field, type FieldReader, SelectField } from '../parts/Form'
import { readWholeList } from '../parts/useData'
import { poolsKey } from '../pools/pools'
import { t } from '../ui/i18n'

type Routing = Omit<Api.VrfPatch, 'name' | 'description'>

export function RoutingFields({ vrf }: { readonly vrf: Api.Vrf | undefined }): ReactNode {
  const initial = {
    rd: vrf?.rd ?? '',
    import_targets: vrf?.import_targets?.join(', ') ?? '',
    export_targets: vrf?.export_targets?.join(', ') ?? '',
  }
  const [targetPool, setTargetPool] = useState('')
  const rdPools = usePoolOptions('rd')
  const targetPools = usePoolOptions('rt')
  const field = (name: keyof typeof initial, label: string, description?: string): ReactNode => (
    <Field name={name} label={label} description={description} defaultValue={initial[name]} />
  )
  return (
    <>
      {field('rd', t('vrfRd'), t(vrf?.rd_shared ? 'vrfRdSharedHint' : 'vrfRdHint'))}
      {rdPools && <SelectField name="rd_pool" label={t('vrfRdFromPool')} options={rdPools} />}
      {field('import_targets', t('vrfImportTargets'), t('vrfTargetsHint'))}
      {field('export_targets', t('vrfExportTargets'))}
      {targetPools && (
        <SelectField
          name="target_pool"
          label={t('vrfTargetFromPool')}
          options={targetPools}
          onChange={setTargetPool}
        />
      )}
      {targetPool !== '' && (
        <SelectField
          name="direction"
          label={t('vrfTargetDirection')}
          options={[
            ['both', t('vrfBothDirections')],
            ['import', t('vrfImportTargets')],
            ['export', t('vrfExportTargets')],
          ]}
        />
      )}
    </>
  )
}

/** @returns null if there is no such pool. Hidden pools, which hold the targets outside all others, are left out. */
function usePoolOptions(kind: 'rd' | 'rt'): readonly (readonly [string, string])[] | null {
  const { data = [] } = useQuery({
    queryKey: [...poolsKey, 'number', { kind }],
    queryFn: ({ signal }) =>
      readWholeList({ path: '/api/v1/number-pools', query: { kind } }, signal),
  })
  const options = data
    .filter(pool => pool.custom_fields?.unseen !== true)
    .map(({ name, format_display: range }) => [name, `${name} (${range})`] as const)
  return options.length === 0 ? null : [['', t('vrfNoPool')], ...options]
}

export function readRouting(readField: FieldReader): Routing {
  const listIn = (name: string): string[] => readField(name).match(/[^\s,]+/g) ?? []
  const rdPool = readField('rd_pool')
  const targetPool = readField('target_pool')
  const direction = readField('direction')
  return {
    rd: readField('rd') || null,
    import_targets: listIn('import_targets'),
    export_targets: listIn('export_targets'),
    ...(rdPool && { rd_pool: rdPool }),
    ...(targetPool && direction !== 'export' && { import_target_pool: targetPool }),
    ...(targetPool && direction !== 'import' && { export_target_pool: targetPool }),
  }
}
