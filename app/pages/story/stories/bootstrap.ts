/** A broker that advertises an address at which nothing listens, before and after the repair. */
import type { Story, Variant } from '../story.ts'

const REFUSED = { close: 'Connection refused', label: 'port `{metadata.response.Port}`' } as const
const METADATA = {
  request: 'Metadata',
  partner: { Name: 'orders' },
  label: 'on port `{repaired.response.Port}`',
} as const
const WRONG_PORT = 'the broker is at port `{metadata.response.Port}`'

const bootstrap: Variant = {
  id: 'bootstrap',
  label: 'A wrong address',
  recording: 'bootstrap',
  lanes: [
    ['checkout', 'producer'],
    ['Broker 1', 'listens on {repaired.response.Port}'],
  ],
  state: [],
  omit: ['orders-0', 'Acks'],
  intro: [
    'The address in `bootstrap.servers` is right, the port is open, and the client connects. Yet no record arrives, and the client’s log complains about an address that you never gave it.',
    'This often happens when a [broker](glossary/#broker) runs in a container or behind NAT, where it has one address inside and another outside. Here the only broker can be reached on port {repaired.response.Port}, but we gave it another port in `advertised.listeners`.',
  ],
  steps: [
    {
      id: 'connect',
      title: 'The first connection works',
      text: 'checkout connects to its [bootstrap server](glossary/#bootstrap-server) on port {repaired.response.Port}, and the broker responds to [ApiVersions](/api/ApiVersions/). A test of the port, such as `nc -z`, would succeed too. That proves only this first connection.',
      arrows: { hello: { request: 'ApiVersions', label: 'on port `{repaired.response.Port}`', withResponse: true } },
      bytes: [{ of: 'hello.response', fields: ['body.ErrorCode'] }],
      explains: ['bootstrap.servers'],
    },
    {
      id: 'metadata',
      title: 'Metadata names another address',
      text: 'Records must go to the [leader](glossary/#leader) of their partition, so checkout asks for [Metadata](/api/Metadata/). That is how a client finds out which brokers exist. The leader is broker {metadata.response.LeaderId}, the very broker that is responding. But the response gives its port as {metadata.response.Port}: a broker reports what `advertised.listeners` says, not the address at which the client reached it.',
      arrows: { metadata: { ...METADATA, withResponse: WRONG_PORT } },
      bytes: [{ of: 'metadata.response', fields: ['Host', 'Port'], context: ['NodeId', 'LeaderId'] }],
      explains: ['advertised.listeners', 'shared-address'],
    },
    {
      id: 'refused',
      title: 'The client goes there, and is refused',
      text: 'The Java client does not send records over its bootstrap connection. It opens a new one to port {metadata.response.Port}, where nothing listens, and logs “Connection to node {metadata.response.NodeId} could not be established”. A negative node id in that line would mean a bootstrap server; any other means an address that a broker advertised.',
      arrows: { refused: REFUSED },
      bytes: [{ of: 'metadata.response', fields: ['NodeId', 'Port'], context: ['Host'] }],
      explains: ['advertised-listener-unreachable', 'no-connection', 'connection-refused', 'unknown-host'],
    },
    {
      id: 'again',
      title: 'Asking again does not help',
      text: 'The leader might have moved, so checkout asks for Metadata again. It gets the same address, and is refused again. The broker sees only requests that succeed, so it has no failure to log.',
      arrows: { again: { ...METADATA, withResponse: WRONG_PORT }, refusedAgain: REFUSED },
      bytes: [{ of: 'again.response', fields: ['Port'], context: ['Host'] }],
    },
    {
      id: 'timeout',
      title: 'The record expires unsent',
      note: 'The send fails with a TimeoutException',
      text: 'The record has waited in the producer all this time. After `delivery.timeout.ms`, which we set to 5 seconds, its send fails with “Expiring 1 record(s)”, and the application closes the producer. No Produce request was sent, and no response had an error code.',
      arrows: { closed: { close: 'Closed by the client' } },
      bytes: [{ of: 'again.response', fields: ['Partitions.ErrorCode'], context: ['LeaderId'] }],
      explains: ['delivery-timeout'],
    },
    {
      id: 'repaired',
      title: 'The broker advertises the right address',
      note: 'The broker restarts with a new advertised.listeners',
      text: 'The fix is on the broker: `advertised.listeners` now has the address that works from where the client is. We start checkout again with the same settings. This time Metadata names port {repaired.response.Port}.',
      arrows: { repaired: { ...METADATA, withResponse: 'the broker is at port `{repaired.response.Port}`' } },
      bytes: [{ of: 'repaired.response', fields: ['Host', 'Port'], context: ['NodeId'] }],
    },
    {
      id: 'produce',
      title: 'The second connection works too',
      text: 'checkout again opens a new connection to the advertised address, and begins it with ApiVersions. Then it sends {write.records.value} in a [Produce](/api/Produce/) request. The record is stored at offset {write.response.BaseOffset}.',
      arrows: {
        second: { request: 'ApiVersions', label: 'on a new connection', withResponse: true },
        write: { request: 'Produce', withResponse: true },
      },
      bytes: [{ of: 'write.response', fields: ['ErrorCode', 'BaseOffset'] }],
    },
  ],
  ending: {
    text: [
      'A client uses `bootstrap.servers` to find the cluster. Records then travel to and from the addresses that the brokers advertise, so every broker’s address must work from where the client runs. `kcat -L -b HOST:PORT` prints them.',
      'If some clients are inside a container network and others outside, give the broker a [listener](glossary/#listener) for each side, on ports of their own. Metadata returns the addresses of the listener on which the request arrived, so each side must also bootstrap on its own port.',
    ],
    settings: [
      ['advertised.listeners', 'On a broker: the address that clients are told, for each listener.'],
      [
        'listeners',
        'On a broker: the addresses that it binds. They are advertised if `advertised.listeners` is not set, with the machine’s name for an empty host.',
      ],
      ['bootstrap.servers', 'On a client: where it first asks for Metadata.'],
    ],
  },
}

export default {
  id: 'bootstrap',
  title: 'The advertised address is wrong',
  keywords: ['bootstrap', 'Docker', 'cannot connect'],
  variants: [bootstrap],
} satisfies Story
