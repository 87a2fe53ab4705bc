import { type ReactNode, useState } from 'react'
import { when } from '../look/words'
import { Act } from '../parts/Act'
import { Snippet } from '../parts/Snippet'
import { say } from '../texts/more'
import { makeLink, type PublicLink, pageOf, type Shared } from './links'

type Props = { readonly type: Shared; readonly id: string; readonly name: string }

/** Creates a link with one click and shows it for copying. */
export function LinkMaker({ type, id, name }: Props): ReactNode {
  const [link, setLink] = useState<PublicLink>()
  if (link === undefined)
    return <Act work={async () => setLink(await makeLink(type, id, name))}>{say('makeLink')}</Act>
  return (
    <div className="whole-line">
      <p className="quiet">{say('linkOpens', { when: when(link.expires_at) })}</p>
      <Snippet label={say('link')} text={pageOf(link)} />
    </div>
  )
}
