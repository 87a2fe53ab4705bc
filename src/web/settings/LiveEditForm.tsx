// An edit form that stays on its page. It follows its object, for example after an undo, until the user starts typing.
import { type ComponentProps, type ReactNode, useState } from 'react'
import { EditForm } from '../parts/EditForm'

export function LiveEditForm<Row extends { readonly revision: number }, Fields extends object>(
  props: ComponentProps<typeof EditForm<Row, Fields>>,
): ReactNode {
  const [isEdited, setEdited] = useState(false)
  const [revision, setRevision] = useState(props.of?.revision)
  if (!isEdited && props.of && props.of.revision !== revision) setRevision(props.of.revision)
  return (
    <div onChange={() => setEdited(true)}>
      <EditForm key={revision} {...props} onDone={() => setEdited(false)} />
    </div>
  )
}
