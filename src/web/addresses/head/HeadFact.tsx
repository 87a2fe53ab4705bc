import type { ReactNode } from 'react'

type Props = { readonly name: string; readonly children: ReactNode }

/** A labelled value in the head of a network's page; renders nothing if the value is empty. */
export function HeadFact({ name, children }: Props): ReactNode {
  if (!children) return null
  return (
    <span className="fact">
      <span className="quiet">{name}</span> {children}
    </span>
  )
}
