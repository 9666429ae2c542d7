/** Updates the index of APIs from the request and response schemas of a newer Kafka. */
import { common, formatRange, holds, joined, OPEN, parseRange, versionsIn } from './ranges.mjs'

/**
 * The updated index and a line for each change. The newer schemas give the versions that brokers support, listeners and
 * stability; the merged schemas give all versions and flexible versions. `merged` and `newer` are schemas by name.
 */
export function updateApis(apis, merged, newer) {
  const lines = []
  const known = new Set(apis.map(({ apiKey }) => apiKey))
  const updated = apis.map((api) => {
    const theirs = newer.get(api.request)
    const entry = theirs ? updatedApi(api, merged.get(api.request), theirs, newer.get(api.response)) : api
    if (entry.brokerVersions !== api.brokerVersions)
      lines.push(`${api.name}: brokers answer ${named(entry.brokerVersions)}, before ${named(api.brokerVersions)}`)
    return entry
  })
  for (const schema of newer.values()) {
    if (schema.type !== 'request' || known.has(schema.apiKey) || parseRange(schema.validVersions) === null) continue
    updated.push(newApi(schema, newer.get(schema.name.replace(/Request$/, 'Response'))))
    lines.push(
      `${updated.at(-1).name}: new API ${schema.apiKey}; check its group and header versions in apis.json, and write its summary in words.json`,
    )
  }
  return { apis: updated.sort((a, b) => a.apiKey - b.apiKey), lines }
}

const named = (range) => range ?? 'no version'

function updatedApi(api, merged, theirs, response) {
  const brokerVersions = stillSupported(api.brokerVersions, parseRange(theirs.validVersions))
  return {
    ...api,
    versions: merged.validVersions,
    flexible: merged.flexibleVersions,
    requestHeaders: extendHeaderRanges(api.requestHeaders, api, merged, theirs, ['1', '2']),
    responseHeaders: extendHeaderRanges(api.responseHeaders, api, merged, response, ['0', '1']),
    brokerVersions,
    listeners: brokerVersions === null ? api.listeners : (theirs.listeners ?? api.listeners),
    latestVersionUnstable: theirs.latestVersionUnstable === true ? true : undefined,
  }
}

/**
 * Kafka never brings back versions that it removed. Older versions in a file mean that it was merged from several
 * releases.
 */
function stillSupported(ours, theirs) {
  const range = ours === null ? null : common({ lo: parseRange(ours).lo, hi: OPEN }, theirs)
  return range === null ? null : formatRange(range)
}

/**
 * The header version of each version, as ranges by header. The newer schema says it since Kafka 4.5. Otherwise old
 * versions keep theirs, and new ones have that of the last one, unless the message has become flexible.
 */
function extendHeaderRanges(headers, api, merged, theirs, [rigid, flexible]) {
  const last = parseRange(api.versions).hi
  const isFlexible = (version) => holds(parseRange(merged.flexibleVersions), version)
  const known = (version) => Object.keys(headers).find((header) => holds(parseRange(headers[header]), version))
  const guessed = (version) =>
    isFlexible(version) === isFlexible(last) ? (known(last) ?? rigid) : isFlexible(version) ? flexible : rigid
  return byHeader(
    parseRange(merged.validVersions),
    (version) => stated(theirs, version) ?? (version > last ? guessed(version) : known(version)),
  )
}

/** The header version that a schema states for one of its versions: `{ "0-1": "1", "2+": "2" }`. */
function stated(schema, version) {
  if (!holds(parseRange(schema?.validVersions ?? 'none'), version)) return undefined
  return Object.entries(schema.headerVersions ?? {}).find(([range]) => holds(parseRange(range), version))?.[1]
}

/** Ranges of versions by the header that `headerOf` gives for each. */
function byHeader(versions, headerOf) {
  const result = {}
  for (const version of versionsIn(versions)) {
    const header = headerOf(version)
    if (header !== undefined) result[header] = joined(result[header] ?? null, { lo: version, hi: version }, null)
  }
  return Object.fromEntries(Object.entries(result).map(([header, range]) => [header, formatRange(range)]))
}

function newApi(schema, response) {
  const name = schema.name.replace(/Request$/, '')
  const headers = (side, [rigid, flexible]) =>
    byHeader(
      parseRange(schema.validVersions),
      (version) => stated(side, version) ?? (holds(parseRange(schema.flexibleVersions), version) ? flexible : rigid),
    )
  const listeners = schema.listeners ?? ['broker']
  return {
    apiKey: schema.apiKey,
    name,
    request: schema.name,
    response: `${name}Response`,
    group: listeners.includes('broker') ? 'topics' : 'quorum',
    versions: schema.validVersions,
    flexible: schema.flexibleVersions,
    requestHeaders: headers(schema, ['1', '2']),
    responseHeaders: headers(response, ['0', '1']),
    brokerVersions: schema.validVersions,
    listeners,
    ...(schema.latestVersionUnstable ? { latestVersionUnstable: true } : {}),
  }
}
