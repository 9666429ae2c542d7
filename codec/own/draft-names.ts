/**
 * A draft takes the next free API key, and Kafka may later give that key to another API. Such a draft is shown under
 * its own name. Its messages keep Kafka's `name` too, because masking knows them by it.
 */
import { type ApiInfo, type DraftNames, getApi } from '../catalog/apis.ts'
import { SIDES, type Side } from '../frame/header.ts'
import type { MessageFile } from './message-file.ts'

/** Names in the schemas of Kafka 2 and 3 that the catalog does not list. */
const EARLY_NAMES: Readonly<Record<string, string>> = {
  AlterPartition: 'AlterIsr',
  ElectLeaders: 'ElectPreferredLeaders',
  ListOffsets: 'ListOffset',
}

/** `ReserveSeats` for `ReserveSeatsRequest`. */
export const apiNameOf = (message: string): string => message.replace(/(?<=.)(?:Request|Response)$/, '')

/** Whether the file's name is neither Kafka's present nor a former one for its key. */
export function isRenamed({ apiKey, schema: { name } }: MessageFile): boolean {
  const api = getApi(apiKey)
  if (!api) return false
  const known = [api.name, api.request, api.response, ...api.formerNames, EARLY_NAMES[api.name]]
  return !known.some((one) => [name, apiNameOf(name)].some((own) => own.toLowerCase() === one?.toLowerCase()))
}

/** One renamed file names both sides, in its versions. */
export function findDraftNames(files: Partial<Readonly<Record<Side, MessageFile>>>): DraftNames | undefined {
  const renamed = SIDES.flatMap((side) => files[side] ?? []).filter(isRenamed)
  if (renamed.length === 0) return undefined
  const name = apiNameOf(renamed[0]!.schema.name)
  const nameOf = (side: Side): string | undefined => renamed.find((file) => file.side === side)?.schema.name
  return {
    name,
    request: nameOf('request') ?? `${name}Request`,
    response: nameOf('response') ?? `${name}Response`,
    versions: [...new Set(renamed.flatMap(({ versions }) => versions))].sort((a, b) => a - b),
  }
}

export const listNames = ({ name, request, response }: ApiInfo | DraftNames): string[] => [name, request, response]
