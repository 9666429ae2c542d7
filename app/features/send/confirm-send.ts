/** The guard before every request that the page sends with `--allow-writes`. */
import { findConsequence, findRejection, findSendRefusal } from '../../../codec/index.ts'
import { brokerStore } from '../../document/broker-store.ts'
import { viewStore } from '../../ui/view-store.ts'

/** Resolves to whether the bytes may go to the CLI. It asks if they delete or overwrite something, or write and break a rule. */
export function confirmSend(bytes: Uint8Array): Promise<boolean> {
  const { cluster } = brokerStore.getState()
  const names = new Map(cluster?.topics.map(({ topicId = '', name }) => [topicId, name]))
  // A request that the CLI will refuse needs no confirmation.
  if (findSendRefusal(bytes, true) !== undefined) return Promise.resolve(true)
  const rejection = findRejection(bytes)
  const harmless = rejection === undefined ? undefined : { action: 'Send this request', targets: [] }
  const consequence = findConsequence(bytes, names) ?? harmless
  if (!consequence) return Promise.resolve(true)
  return new Promise((resolve) => {
    const stop = viewStore.subscribe(({ dialog }) => dialog !== 'send' && respond(false))
    function respond(isConfirmed: boolean): void {
      stop()
      if (viewStore.getState().dialog === 'send') viewStore.getState().openDialog(null)
      brokerStore.setState({ confirmation: undefined })
      resolve(isConfirmed)
    }
    brokerStore.setState({ confirmation: { ...consequence, rejection, respond } })
    viewStore.getState().openDialog('send')
  })
}
