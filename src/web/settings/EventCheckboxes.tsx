import type { ReactNode } from 'react'
import { t } from '../look/i18n'
import { CheckboxField } from '../parts/Form'
import { events } from './webhook-api'

/** One checkbox for each event that a webhook can subscribe to. */
export function EventCheckboxes({ chosen }: { readonly chosen: readonly string[] }): ReactNode {
  return (
    <fieldset className="ticks">
      <legend>{t('events')}</legend>
      <p className="quiet">{t('regionsAndHostsHint')}</p>
      {events.map(event => (
        <CheckboxField
          key={event}
          name="events"
          value={event}
          label={<span className="mono">{event}</span>}
          isOn={chosen.includes(event)}
        />
      ))}
    </fieldset>
  )
}
