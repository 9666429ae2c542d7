import { set } from '../figure/figure.ts'
import type { Chapter } from './chapter.ts'

const METADATA = { exchange: 'classic-1', fields: ['header.apiVersion', 'body'] }

export const VERSIONS: Chapter = {
  id: 'versions',
  lead: 'Clients and brokers are upgraded at different times, and must still understand each other. So each [API](glossary/#api) has numbered versions, and every request names the one that it uses.',
  ideas: [
    {
      heading: 'A new field needs a new version',
      text: 'Kafka sends values without their names. The version tells the broker which fields to expect, and in what order. Both of these Metadata requests ask about the topic “letters”. By default, a broker creates that topic if it is missing.',
      figure: {
        id: 'new-field',
        question: 'Forbid creating the topic. Which request changes?',
        rule: 'The version of a request decides which fields it has. If that version lacks a field, the broker uses the field’s default.',
        rows: [
          { ...METADATA, label: 'Version 3', version: 3 },
          { ...METADATA, label: 'Version 4', version: 4 },
        ],
        linked: ['body.Topics'],
        presets: [
          {
            label: 'Allow',
            answer: 'Version 4 has one more field. Its byte, `01`, allows the broker to create the topic.',
          },
          {
            label: 'Forbid',
            edits: [set('body.AllowAutoTopicCreation', false)],
            answer:
              'Only version 4 changes: its last byte is now `00`. Version 3 has no byte to say no. That is why versions exist.',
          },
        ],
      },
    },
    {
      heading: 'The client asks first',
      text: 'A client usually begins a connection with an ApiVersions request. The response lists each API by its key, with the lowest and the highest version that the broker supports. One entry is untrue: Kafka 4 lists Produce from version 0, but rejects versions 0 to 2. The ApiVersions request has a version too, and the client has to guess that one.',
      figure: {
        id: 'too-new',
        question: 'Ask in a version that no broker knows. Is there a response?',
        rule: 'For each API, a client usually takes the highest version that both sides support. Only ApiVersions gets a response if its version is too new: for any other API, the broker closes the connection.',
        isReadOnly: true,
        rows: [
          { label: 'Request', exchange: 'ping-1', fields: ['header.apiKey..header.apiVersion'] },
          {
            label: 'Response',
            exchange: 'ping-1',
            side: 'response',
            fields: ['body.ErrorCode..body.ApiKeys[0].MaxVersion'],
          },
        ],
        presets: [
          {
            label: 'Version 3',
            answer:
              'The broker lists 77 APIs. Their count is stored plus one, as `4e`. The first API is Produce, which this broker supports up to version 13 (`00 0d`).',
          },
          {
            label: 'Version 99',
            exchange: 'versions-1',
            readAs: { response: { version: 0 } },
            answer:
              'Yes, because the request is ApiVersions. The broker responds in version 0, which every client can read. Its error code, `00 23`, means UNSUPPORTED_VERSION. The only entry, `00 12 00 00 00 05`, tells the client to retry ApiVersions with a version from 0 to 5.',
          },
        ],
      },
    },
  ],
  exchange: 'versions-1',
  side: 'response',
  responseVersion: 0,
  caption:
    'A client sent ApiVersions version 99, which no broker supports. This is the response of Apache Kafka 4.4.0.',
  passages: [
    {
      from: 'size',
      text: 'The response falls back to version 0, which every client can decode. Its [header](headers/#response) has only the correlation id.',
    },
    {
      from: 'body.ErrorCode',
      text: 'Error code {body.ErrorCode} is [UNSUPPORTED_VERSION](errors/#UNSUPPORTED_VERSION).',
    },
    {
      from: 'body.ApiKeys',
      text: 'Since Kafka 2.4, the broker adds what the client needs to retry. This broker supports ApiVersions {body.ApiKeys[0].MinVersion} to {body.ApiKeys[0].MaxVersion}. When the client asks again in one of these versions, it gets the list of all APIs. For each API, a client usually picks the highest version that both sides support.',
    },
  ],
}
