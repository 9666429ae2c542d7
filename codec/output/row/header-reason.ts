/** Says why the header of a frame has its version, which is the first thing that authors of clients get wrong. */
import { API } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import type { LayoutSubject } from '../../layout/layout.ts'

/** A few words to read after the version, and whole sentences. */
export interface HeaderReason {
  readonly brief: string
  readonly text: string
}

/** The reason for the usual header version of the API at this version; undefined for frames with another header. */
export function headerReason({
  side,
  apiKey,
  version,
  headerVersion,
}: Pick<LayoutSubject, 'side' | 'apiKey' | 'version' | 'headerVersion'>): HeaderReason | undefined {
  const api = apiKey === undefined ? undefined : getApi(apiKey)
  if (!api || side === undefined || version === undefined) return undefined
  const usual = side === 'request' ? api.requestHeaderVersion(version) : api.responseHeaderVersion(version)
  if (headerVersion !== undefined && headerVersion !== usual) return undefined
  const flexible = api.flexible !== null && version >= api.flexible.lo
  const what = `v${String(version)} of ${api.name}`
  if (side === 'response') {
    if (api.apiKey === API.ApiVersions)
      return {
        brief: 'always, so that every client can read it',
        text: `An ApiVersions response always has header v0, in flexible versions too: the client does not know yet which versions the broker supports, so it must be able to decode any response (KIP-511).`,
      }
    return flexible
      ? {
          brief: 'because this version is flexible',
          text: `Header v1, because ${what} is flexible: tagged fields follow the correlation id.`,
        }
      : {
          brief: 'because this version is not flexible',
          text: `Header v0, because ${what} is not flexible: it has only the correlation id.`,
        }
  }
  if (usual === 0)
    return {
      brief: 'without a client id',
      text: `Header v0: ${what} is older than client ids, so the header ends after the correlation id.`,
    }
  return flexible
    ? {
        brief: 'because this version is flexible',
        text: `Header v${String(usual)}, because ${what} is flexible: tagged fields follow the client id. The client id itself is never compact: its length is an int16 at every version, so that a broker can read the header of a version that it does not know.`,
      }
    : {
        brief: 'because this version is not flexible',
        text: `Header v1, because ${what} is not flexible: no tagged fields follow the client id.`,
      }
}
