/** Shown instead of live traffic if no tap is running, or if it rejects the token. */
import { useBroker } from '../../../document/broker-store.ts'
import { Button } from '../../../ui/button.tsx'
import type { TapState } from '../../../workers/conversation/types.ts'
import { connectAgain } from './connect.ts'

export function NoTap({ status }: Pick<TapState, 'status'>) {
  const command = useBroker(({ isEnabled }) => (isEnabled ? 'serve' : 'tap'))
  return (
    <main id="main" className="missing-file" tabIndex={-1} data-page="conversation">
      {status === 'refused' ? (
        <>
          <h1 tabIndex={-1}>The secret is missing or wrong</h1>
          <p>
            <code>wirescope {command}</code> prints a URL with a secret, so that nobody else can see the frames. The
            secret can change when it restarts: open the URL that it printed last.
          </p>
        </>
      ) : (
        <>
          <h1 tabIndex={-1}>No {command === 'tap' ? 'tap' : 'server'} is running here</h1>
          <p>
            Live traffic comes from <code>wirescope {command}</code>, which also serves this page. If it has ended,
            start it again and open the URL that it prints.
          </p>
        </>
      )}
      <Button variant="solid" onClick={connectAgain}>
        Try again
      </Button>
    </main>
  )
}
