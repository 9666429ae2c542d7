/** A line at the foot of a page that stays until it is dismissed or no longer true. */
import { IconButton } from './button.tsx'
import './notice.css'

/** Without a text it is an empty alert, so that screen readers announce the next one. */
export function Notice({ text, onDismiss }: { readonly text: string | null; readonly onDismiss: () => void }) {
  return (
    <div role="alert" className={text === null ? undefined : 'notice'}>
      {text !== null && (
        <>
          <p>{text}</p>
          <IconButton icon="close" label="Dismiss" onClick={onDismiss} />
        </>
      )}
    </div>
  )
}
