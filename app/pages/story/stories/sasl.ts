/** A login with SASL PLAIN (RFC 4616) and with SCRAM (RFC 5802). The credentials exist only for the recording. */
import type { Story, StoryStep, Variant } from '../story.ts'

const SCENE = {
  lanes: [
    ['checkout', 'right password'],
    ['Broker 1', 'SASL listener'],
    ['billing', 'wrong password'],
  ],
  state: [],
  omit: ['orders-0', 'Acks'],
} as const

const PROBLEM =
  'A [broker](glossary/#broker) has to know who a client is before it can decide what the client may do. The client logs in with SASL, a framework in which both sides agree on a mechanism and then exchange that mechanism’s messages.'
const NO_TLS =
  'This recording has no TLS encryption and uses a throwaway password, so you see what an eavesdropper would.'

const AUTHENTICATE = { request: 'SaslAuthenticate', from: 'checkout' } as const

const HANDSHAKE: StoryStep = {
  id: 'handshake',
  title: 'The client names a mechanism',
  text: '[SaslHandshake](/api/SaslHandshake/) asks for {handshake.Mechanism}. The broker agrees, and lists what this [listener](glossary/#listener) offers: {handshake.response.Mechanisms:list}. For any other mechanism it would respond with [UNSUPPORTED_SASL_MECHANISM](errors/#UNSUPPORTED_SASL_MECHANISM).',
  arrows: { handshake: { request: 'SaslHandshake', withResponse: true } },
  bytes: [
    { of: 'handshake', fields: ['Mechanism'] },
    { of: 'handshake.response', fields: ['Mechanisms'], context: ['ErrorCode'] },
  ],
}

const RECORDS: StoryStep = {
  id: 'records',
  title: 'What follows is not encrypted',
  text: 'After the login, requests carry no credentials: the broker knows the user by the connection. But SASL in Kafka only authenticates, and encrypts nothing. Without TLS, anyone who can capture the traffic can read {write.records.value} in this [Produce](/api/Produce/) request.',
  arrows: { write: { request: 'Produce', withResponse: true } },
  bytes: [{ of: 'write', fields: ['records.value'], context: ['clientId'] }],
}

const REFUSAL: StoryStep['arrows'] = {
  wrong: {
    request: 'SaslAuthenticate',
    from: 'billing',
    partner: { ErrorCode: 'SASL_AUTHENTICATION_FAILED' },
    withResponse: true,
  },
  // Both sides close, and either can be first.
  closed: { close: true, after: 'wrong.response' },
}

const SECURITY_PROTOCOL = [
  'security.protocol',
  'Use `SASL_SSL`, which adds TLS. This recording uses `SASL_PLAINTEXT`.',
] as const

const plain: Variant = {
  ...SCENE,
  id: 'plain',
  label: 'PLAIN',
  recording: 'sasl-plain',
  intro: [PROBLEM, `The simplest mechanism is PLAIN: a user name and a password. ${NO_TLS}`],
  steps: [
    {
      id: 'versions',
      title: 'One request is allowed before the login',
      text: 'The client opens a connection and asks with [ApiVersions](/api/ApiVersions/) which requests the broker understands, so that it can choose how to log in. The broker responds to that without knowing the user. On a [listener](glossary/#listener) with SASL, any other request before the login ends the connection.',
      arrows: { versions: { request: 'ApiVersions', withResponse: true } },
      bytes: [{ of: 'versions', fields: ['apiKey'], context: ['apiVersion', 'clientId'] }],
      explains: ['sasl-required', 'ILLEGAL_SASL_STATE'],
    },
    { ...HANDSHAKE, explains: ['SaslHandshake', 'UNSUPPORTED_SASL_MECHANISM'] },
    {
      id: 'password',
      title: 'The password crosses the wire',
      text: '[SaslAuthenticate](/api/SaslAuthenticate/) carries the mechanism’s message. For PLAIN that is three strings with zero bytes between them: an authorization id, which is left empty, the user name “{login.authenticationId}”, and the password “{login.password}”. Nothing is hashed or encrypted.',
      arrows: { login: { ...AUTHENTICATE, label: 'user and password' } },
      bytes: [{ of: 'login', fields: ['authenticationId', 'password'], context: ['separator[0]', 'separator[1]'] }],
      explains: ['SaslAuthenticate'],
    },
    {
      id: 'accepted',
      title: 'The broker accepts it',
      text: 'The password matches, and the connection now belongs to {login.authenticationId}. This broker limits a login to {lifetimeMinutes} minutes, and says so in `SessionLifetimeMs`. The client has to log in again before then, or the broker closes the connection at its next request.',
      arrows: { accepted: { responseTo: 'login' } },
      bytes: [{ of: 'accepted', fields: ['ErrorCode', 'SessionLifetimeMs'] }],
      explains: ['sasl-session-expired'],
    },
    {
      id: 'again',
      title: 'Every connection logs in',
      text: 'The Java client used its first connection only to find the partition’s [leader](glossary/#leader) with [Metadata](/api/Metadata/). To write, it opens another one. There is no token to reuse, so the password crosses the wire again.',
      arrows: {
        metadata: { request: 'Metadata', withResponse: true },
        secondHandshake: { request: 'SaslHandshake', withResponse: true },
        again: { ...AUTHENTICATE, label: 'user and password', withResponse: true },
      },
      bytes: [{ of: 'again', fields: ['password'], context: ['authenticationId'] }],
    },
    RECORDS,
    {
      id: 'refused',
      title: 'A wrong password ends the connection',
      text: 'billing has a typo in its password: “{wrong.password}”. The broker responds with {wrong.response.ErrorCode:name} and closes the connection. With Kafka’s own login module, the message does not reveal whether the name or the password was wrong.',
      arrows: REFUSAL,
      bytes: [
        { of: 'wrong', fields: ['password'], context: ['authenticationId'] },
        { of: 'wrong.response', fields: ['ErrorCode'], context: ['ErrorMessage'] },
      ],
      explains: ['sasl-failed', 'SASL_AUTHENTICATION_FAILED'],
    },
  ],
  values: { lifetimeMinutes: (arrow) => Number(arrow('accepted').get('SessionLifetimeMs')) / 60_000 },
  ending: {
    text: [
      'PLAIN sends the password itself, on every connection. Whoever captures one login can use it, so PLAIN is safe only inside TLS. With [SCRAM](/learn/sasl/scram/), the password never leaves the client.',
    ],
    settings: [
      SECURITY_PROTOCOL,
      ['sasl.mechanism', 'The client’s choice. It must be one of the broker’s `sasl.enabled.mechanisms`.'],
      ['sasl.jaas.config', 'Holds the Java client’s user name and password.'],
      ['connections.max.reauth.ms', 'On the broker: how long a login lasts. The default, {default}, means no limit.'],
    ],
  },
}

const scram: Variant = {
  ...SCENE,
  id: 'scram',
  label: 'SCRAM',
  recording: 'sasl-scram',
  intro: [
    PROBLEM,
    `[PLAIN](/learn/sasl/) simply sends the password. With SCRAM, the client proves that it knows the password without sending it. ${NO_TLS}`,
  ],
  steps: [
    HANDSHAKE,
    {
      id: 'client-first',
      title: 'The client sends its name and a nonce',
      text: '[SaslAuthenticate](/api/SaslAuthenticate/) carries the mechanism’s messages, and SCRAM has four. The first has the user name, “{hello.username}”, and a nonce: a random string that is used only once.',
      arrows: { hello: { ...AUTHENTICATE, label: 'user and nonce' } },
      bytes: [{ of: 'hello', fields: ['username', 'nonce'] }],
    },
    {
      id: 'server-first',
      title: 'The broker sends a challenge',
      text: 'The broker does not store the password, only keys derived from it. It sends the recipe: a salt to mix in, and how many rounds of hashing make guessing slow. This user has {challenge.iterations} rounds. It also extends the nonce with a random part of its own.',
      arrows: { challenge: { responseTo: 'hello', label: 'nonce, salt, `{challenge.iterations}` iterations' } },
      bytes: [{ of: 'challenge', fields: ['salt', 'iterations'], context: ['nonce'] }],
    },
    {
      id: 'proof',
      title: 'The client proves that it knows the password',
      text: 'The client follows the recipe to derive the keys from its password. From them and the messages so far, it computes a proof. The broker can check the proof with its stored key, but nobody can read the password from it.',
      arrows: { prove: { ...AUTHENTICATE, label: 'proof' } },
      bytes: [{ of: 'prove', fields: ['proof'], context: ['nonce'] }],
    },
    {
      id: 'verifier',
      title: 'The broker proves itself too',
      text: 'The proof is right, and the connection now belongs to {hello.username}. The broker returns a signature of the same messages, made with a second stored key. The client checks it, and so knows that this broker really has its credentials.',
      arrows: { verified: { responseTo: 'prove', label: 'signature' } },
      bytes: [{ of: 'verified', fields: ['verifier'], context: ['ErrorCode'] }],
    },
    {
      id: 'again',
      title: 'The next login looks different',
      text: 'Every connection logs in, and checkout opens a second one to write. The password and the salt are the same, but the nonce is new, and so is the proof. That is why an eavesdropper cannot replay a captured login.',
      arrows: {
        secondHello: { ...AUTHENTICATE, label: 'user and nonce', withResponse: 'new nonce, same salt' },
        secondProof: { ...AUTHENTICATE, label: 'new proof', withResponse: 'signature' },
      },
      bytes: [{ of: 'secondProof', fields: ['proof'], context: ['nonce'] }],
    },
    RECORDS,
    {
      id: 'refused',
      title: 'A wrong password gives a wrong proof',
      text: 'billing has a typo in its password, which you cannot see here. Its user exists, so it gets the challenge, but its proof does not fit. The broker responds with {wrong.response.ErrorCode:name} and closes the connection.',
      arrows: {
        wrongHello: { ...AUTHENTICATE, from: 'billing', label: 'user and nonce', withResponse: 'nonce and salt' },
        ...REFUSAL,
      },
      bytes: [
        { of: 'wrong', fields: ['proof'] },
        { of: 'wrong.response', fields: ['ErrorCode'] },
      ],
    },
  ],
  ending: {
    text: [
      'With SCRAM, the wire shows the user name, the nonces, a salt and two proofs, but never the password. It still needs TLS. The records are readable, and an eavesdropper can test guessed passwords against a captured login without ever contacting the broker.',
    ],
    settings: [
      SECURITY_PROTOCOL,
      ['sasl.mechanism', '`SCRAM-SHA-256` or `SCRAM-SHA-512`. A user has separate credentials for each.'],
      ['sasl.jaas.config', 'Holds the Java client’s user name and password.'],
    ],
  },
}

export default {
  id: 'sasl',
  title: 'A client logs in',
  keywords: ['SASL', 'authentication', 'login'],
  variants: [plain, scram],
} satisfies Story
