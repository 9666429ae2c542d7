/**
 * Collects the meanings of values: the tables without their sources, the rules for fields, and the ids of record types.
 */

/**
 * `meanings` is the content of `meanings.json`, `records` that of `records.json`. The fields of a rule become one text,
 * separated by spaces. `recordTypes` has a table for each topic whose records have an id.
 */
export function encodeMeanings(meanings, records) {
  return {
    tables: withoutSources(meanings.tables),
    bits: withoutSources(meanings.bits),
    rules: meanings.rules.map((rule) => ({ ...rule, for: rule.for.join(' ') })),
    nodes: meanings.nodes,
    recordTypes: recordTables(records),
  }
}

const withoutSources = (tables) =>
  Object.fromEntries(Object.entries(tables).map(([name, table]) => [name, { ...table, source: undefined }]))

function recordTables(records) {
  const tables = new Map()
  for (const { name, kind, leading, place, recordType } of records) {
    if (typeof recordType !== 'number' || (leading !== 'recordType' && leading !== 'frame')) continue
    // A record in a file has an id from the same numbering as the records of its topic.
    const key = kind === 'storage' ? kind : place.topic
    const table = tables.getOrInsert(key, { about: `What a record of ${place.topic} is.`, values: {} })
    table.values[recordType] = { name }
  }
  return [...tables.values()]
}
