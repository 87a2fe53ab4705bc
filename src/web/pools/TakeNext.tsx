import { type ReactNode, type Ref, useState } from 'react'
import { durations } from '../addresses/durations'
import { Field, type FieldReader, Form, SelectField } from '../parts/Form'
import { useData } from '../parts/useData'
import { t } from '../ui/i18n'
import { allocate, type IpPool, type NumberPool, poolsKey } from './pools'

type Props = {
  readonly family: 'ip' | 'number'
  readonly pool: IpPool | NumberPool
  /** The CIDR or number allocated last. A CIDR's prefix length is the default for the next block. */
  readonly last: string | undefined
  /** A specific number to allocate; empty for the next free one. */
  readonly requestedValue: string
  readonly onRequestValue: (number: string) => void
  /** A ref to the form's first input. */
  readonly ownerInput: Ref<HTMLInputElement>
}

/** Default prefix lengths for an empty pool: a LAN if it fits, otherwise a point-to-point link. */
const DEFAULT_LENGTHS = { ipv4: [24, 30], ipv6: [64, 127] }

/** The allocation form. Its button shows the value that will be allocated. */
export function TakeNext({
  family,
  pool,
  last,
  requestedValue,
  onRequestValue,
  ownerInput,
}: Props): ReactNode {
  const { name } = pool
  const lengths = 'cidr' in pool ? lengthsIn(pool.cidr) : []
  const [chosenLength, setChosenLength] = useState<string>()
  const defaultLengths = 'cidr' in pool ? DEFAULT_LENGTHS[pool.pool_type] : []
  const length =
    chosenLength ??
    last?.split('/')[1] ??
    String(defaultLengths.find(prefixLength => lengths.includes(prefixLength)) ?? lengths.at(-1))
  const nextBlock = useData(
    [...poolsKey, 'next', name, length],
    {
      path: '/api/v1/ip-pools/{name}/next',
      params: { name },
      query: { prefix_length: Number(length) },
    },
    family === 'ip',
  )
  const value = 'kind' in pool ? fullValue(pool, requestedValue) : ''
  const next = 'cidr' in pool ? nextBlock?.cidr : value || pool.next_free
  const send = async (readField: FieldReader, form: HTMLFormElement): Promise<void> => {
    const hours = Number(readField('ttl_hours'))
    await allocate(
      { family, name },
      {
        allocated_to: readField('allocated_to') || null,
        ...(lengths.length > 0 && { prefix_length: Number(length) }),
        ...(hours > 0 && { ttl_hours: hours }),
        ...(value && { value }),
        ...(readField('name') && { name: readField('name') }),
        ...(readField('holder') && { holder: readField('holder') }),
      },
    )
    form.reset()
    onRequestValue('')
  }
  return (
    <Form
      className="bar"
      button={next ? t('takeValue', { value: next }) : t('takeNext')}
      send={send}
    >
      <Field name="allocated_to" ref={ownerInput} label={t('claimOwner')} autoFocus />
      {'cidr' in pool ? (
        <>
          <SelectField
            name="prefix_length"
            label={t('size')}
            value={length}
            onChange={setChosenLength}
            options={lengths.map(prefixLength => [String(prefixLength), `/${prefixLength}`])}
          />
          <SelectField
            name="ttl_hours"
            label={t('until')}
            options={durations
              .toReversed()
              .map(({ hours, name }) => [String(hours ?? ''), t(name)] as const)}
          />
        </>
      ) : (
        <>
          <Field
            name="value"
            label={t('number')}
            placeholder={pool.next_free ?? ''}
            required={pool.next_free === null}
            value={requestedValue}
            onChange={event => onRequestValue(event.currentTarget.value.trim())}
            classNames={{ input: 'mono' }}
          />
          {(pool.kind === 'vlan' || pool.kind === 'vni') && <Field name="name" label={t('name')} />}
        </>
      )}
      <Field name="holder" label={t('holder')} autoCapitalize="none" />
    </Form>
  )
}

/** A route target or distinguisher may be typed without the part that all values of its pool share. */
function fullValue({ kind, admin_value: administrator }: NumberPool, typed: string): string {
  const isShort = (kind === 'rt' || kind === 'rd') && /^\d+$/.test(typed)
  return isShort ? `${administrator}:${typed}` : typed
}

/** The prefix lengths of all blocks smaller than the pool, or the pool's own if it is a single address. */
function lengthsIn(cidr: string): number[] {
  const poolLength = Number(cidr.split('/')[1])
  const longest = cidr.includes(':') ? 128 : 32
  if (poolLength === longest) return [longest]
  return Array.from({ length: longest - poolLength }, (_, index) => poolLength + 1 + index)
}
