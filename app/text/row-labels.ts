/** Paths in sentences, with the names that the rows have on the screen. URLs and JSON keep the paths themselves. */
import { type Layout, withShortPaths } from '../../codec/index.ts'

const HEADER_LABELS: Readonly<Record<string, string>> = {
  apiKey: 'request_api_key',
  apiVersion: 'request_api_version',
  correlationId: 'correlation_id',
  clientId: 'client_id',
  clientInstanceId: 'client_instance_id',
}

const ELEMENT_LABELS: Readonly<Record<string, string>> = {
  batch: 'RecordBatch',
  message: 'Message',
  records: 'Record',
  headers: 'Header',
}

/** `header.apiKey` becomes `request_api_key`, `_tags` becomes `tagged_fields`, and `batch[0]` becomes `RecordBatch[0]`. */
export const withRowLabels = (text: string): string =>
  text
    .replace(/\bheader\.(\w+)/g, (path, name: string) =>
      Object.hasOwn(HEADER_LABELS, name) ? HEADER_LABELS[name]! : path,
    )
    .replace(/\b(batch|message|records|headers)(?=\[\d)/g, (name) => ELEMENT_LABELS[name]!)
    .replace(/\b_tags\b(\[)?/g, (_, index?: string) => (index ? 'tagged_field[' : 'tagged_fields'))

/** A sentence about a frame, with each field named by the last unambiguous part of its path. */
export const withFieldNames = (text: string, ...layouts: readonly Layout[]): string =>
  withRowLabels(withShortPaths(text, ...layouts))
