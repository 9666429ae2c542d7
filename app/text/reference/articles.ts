/** The sections of the site that consist of articles, and the pages of the reference. */

export type SiteSection = 'reference' | 'manual' | 'exercises'

export interface ArticleInfo {
  /** Its folder in the URL; empty for the index of a section. */
  readonly id: string
  readonly title: string
  /** Its page's heading, if that is not the title. */
  readonly heading?: string
  readonly about: string
  /** The heading above it in the list of its section. */
  readonly group?: string
}

export const articleHref = (section: SiteSection, id: string): string =>
  id === '' ? `${section}/` : `${section}/${id}/`

export { apiReferenceHref } from './api-reference-href.ts'

export const REFERENCE = [
  { id: '', title: 'Protocol reference', about: 'Each Kafka API, and the building blocks that all of them share.' },
  {
    id: 'apis',
    title: 'APIs',
    about: 'Each API has a page with its fields, its errors, its settings and the byte layout of every version.',
  },
  {
    id: 'fields',
    title: 'Fields',
    heading: 'Where does this field occur?',
    about: 'Every field of every request and response, and which ones hold addresses, topic names and ids.',
  },
  {
    id: 'types',
    title: 'Wire types',
    about:
      'How each type is written as bytes, with calculators. The types have the same names as in Kafka’s protocol guide.',
  },
  {
    id: 'headers',
    title: 'Request and response headers',
    about: 'The header versions, and which one each API version uses.',
  },
  {
    id: 'record-batch',
    title: 'Record batch format',
    about: 'The batch header, its attributes and the records, field by field.',
  },
  {
    id: 'record-size',
    title: 'Record size',
    heading: 'Will this record fit?',
    about: 'The largest value that a client can send, and the limit that a larger record meets first.',
  },
  {
    id: 'partitioner',
    title: 'Partitioner',
    heading: 'Which partition does this key go to?',
    about: 'The partition of a record key under the default partitioners of the Java client, librdkafka and sarama.',
  },
  {
    id: 'errors',
    title: 'Error codes',
    about: 'What each code means, its usual causes, and which APIs return it.',
  },
  {
    id: 'settings',
    title: 'Settings',
    about: 'What each setting does, with its default, type and allowed values in Kafka 4.4 and its Java client.',
  },
  { id: 'kips', title: 'KIPs', about: 'Kafka Improvement Proposals that added an API or changed a message.' },
  { id: 'glossary', title: 'Glossary', about: 'Kafka’s terms, from ACL to transaction.' },
] as const satisfies readonly ArticleInfo[]
