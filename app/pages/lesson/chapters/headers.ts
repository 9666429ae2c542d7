import { set } from '../figure/figure.ts'
import type { Chapter } from './chapter.ts'

export const HEADERS: Chapter = {
  id: 'headers',
  lead: 'The header has versions too, but no byte says which one is used. Both sides work it out from the API and its version: a [flexible version](glossary/#flexible-version) uses the newer header.',
  ideas: [
    {
      heading: 'One byte more',
      text: 'Metadata v8 is classic, so its request has header v1. Metadata v9 is flexible, so its request has header v2. Both headers contain a string, the client id.',
      figure: {
        id: 'request-header',
        question: 'Make the client id null. Is it a compact string in header v2?',
        rule: 'Header v2 is header v1 with a tag buffer at its end. The client id is a classic string in both.',
        rows: [
          { label: 'Header v1', about: 'Metadata v8', exchange: 'classic-1', fields: ['header'] },
          {
            label: 'Header v2',
            about: 'Metadata v9',
            exchange: 'classic-2',
            fields: ['header'],
            edits: [set('header.correlationId', 1)],
          },
        ],
        linked: ['header.correlationId', 'header.clientId'],
        presets: [
          { label: 'reader', answer: 'Header v2 only adds a tag buffer at its end, which here is `00`.' },
          {
            label: 'Null',
            edits: [set('header.clientId', null)],
            answer:
              'No, null is `ff ff` in both headers. This string never becomes compact, so that a broker of any age can read it.',
          },
        ],
      },
    },
    {
      heading: 'The wrong header shifts every field',
      text: 'Nothing marks where the header ends and the body begins. A decoder that expects the wrong header starts the body at the wrong byte. This request was written with header v2.',
      figure: {
        id: 'wrong-header',
        question: 'Read it with header v1. What does it ask for now?',
        rule: 'If sender and decoder disagree about the header’s tag buffer, the body is read too early or too late. The decoder then finds wrong values, or fails.',
        isReadOnly: true,
        rows: [{ exchange: 'classic-2', fields: [{ start: 20, end: 32 }] }],
        presets: [
          {
            label: 'Header v2',
            answer:
              'The first `00` ends the header. The body then begins with the compact count `02`, so the request asks about one topic.',
          },
          {
            label: 'Header v1',
            readAs: { request: { headerVersion: 1 } },
            answer:
              'The same bytes get other names. The `00` becomes a null array, which asks about all topics. The count `02` becomes the value “true” of the next field. The name turns into more booleans, and into bytes that cannot be decoded.',
          },
        ],
      },
    },
    {
      heading: 'The exception',
      text: 'A response has header v0, which is only the correlation id, or header v1, which adds a tag buffer. By the usual rule, a flexible version has header v1. This is a response to ApiVersions v3, which is flexible.',
      figure: {
        id: 'response-header',
        question: 'Follow the rule, and read it with header v1. Did the request succeed?',
        rule: 'An ApiVersions response always has header v0, even in a flexible version, because the client must read it before it knows how old the broker is. Every other response has header v1 if its version is flexible.',
        isReadOnly: true,
        rows: [{ exchange: 'ping-1', side: 'response', fields: [{ start: 4, end: 11 }] }],
        presets: [
          {
            label: 'Header v0',
            answer: 'The error code `00 00` follows the correlation id at once, and it means success.',
          },
          {
            label: 'Header v1',
            readAs: { response: { headerVersion: 1 } },
            answer:
              'The request now seems to have failed with the error code `00 4e`, OFFSET_NOT_AVAILABLE. It has not: this response was written with header v0.',
          },
        ],
      },
    },
  ],
  exchange: 'classic-2',
  side: 'request',
  caption: 'This Metadata request has version 9, the first flexible one.',
  passages: [
    {
      from: 'size',
      text: 'The size comes before the header. Most requests use [header version](headers/) 1 or 2, and responses use 0 or 1.',
    },
    {
      from: 'header',
      text: 'These fields are in both request headers. The client id stays a [classic string](types/#NULLABLE_STRING) with an int16 length, so a broker can decode it even in a request whose version it does not support.',
    },
    {
      from: 'header._tags',
      text: 'This byte is the difference: the count of tagged fields. In version 8 of Metadata it is missing. If a client writes it where it does not belong, or forgets it, the broker reads all later fields one byte too early or too late.',
    },
    { from: 'body', text: 'The body follows. Its array and its string are compact.' },
  ],
}
