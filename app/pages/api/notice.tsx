/** The one sentence about something that the page did not do as asked, such as a link that was cut short. */
import { IconButton } from '../../ui/button.tsx'
import { useExchange, useExchangeState } from './exchange.ts'

/** Nothing while there is nothing to say. */
export function Notice() {
  const { store } = useExchange()
  const notice = useExchangeState((state) => state.notice)
  const hasSecrets = useExchangeState((state) => state.hasSecrets)
  return (
    <>
      {hasSecrets && <p className="secrets-note">Not added to recent documents: it holds a password or a token.</p>}
      <div role="alert" className={notice === null ? undefined : 'notice'}>
        {notice !== null && (
          <>
            <p>{notice}</p>
            <IconButton icon="close" label="Dismiss" onClick={() => store.setState({ notice: null })} />
          </>
        )}
      </div>
    </>
  )
}
