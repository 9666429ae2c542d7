/** The worker's entry: exposes a `ReaderHost` to the page. */
import { expose, wrap, type Endpoint } from 'comlink'
import { ReaderHost } from './reader-host.ts'
import type { ConversationReply } from './types.ts'

const emit = wrap<(reply: ConversationReply) => void>(self as Endpoint)
expose(new ReaderHost((reply) => void emit(reply)), self as Endpoint)
