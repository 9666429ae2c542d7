/** Distinguishes schemas from other files and pasted text, without loading their parsers. */

/** Whether a file in a folder of schemas is read. */
export const isSchemaFileName = (name: string): boolean => /\.(?:avsc|avdl|proto|json)(?:\.gz|\.zst)?$/i.test(name)

/** Whether a text is in Kafka's own schema language, even if it is broken. Kafka's files begin with a licence. */
export function isMessageSchema(text: string): boolean {
  const head = text.slice(0, 1 << 14)
  const hasOwnKeys = /["“]validVersions["”]\s*:|"type"\s*:\s*"(?:request|response)"[^]*"flexibleVersions"/.test(head)
  return hasOwnKeys && /^\s*(?:(?:```|~~~).*\s*)?(?:\{|\/[/*])/.test(head)
}

/** Whether pasted text is a schema or a registry's response, even a broken one, and not bytes or a JSON value. */
export function looksLikeSchema(text: string): boolean {
  if (isMessageSchema(text)) return true
  // Also in a Markdown fence, as a JSON string, or with typographic quotes.
  const given = text
    .slice(0, 1 << 14)
    .replace(/^\s*(?:```|~~~).*/, '')
    .replace(/[“”]/g, '"')
  const head = /^\s*"/.test(given) ? given.replace(/^\s*"|\\(?=")/g, '') : given
  if (!/^\s*[[{]/.test(head))
    return /^[ \t]*(?:(?:syntax|edition)\s*=\s*["'](?:proto|20)|(?:message|protocol)\s+\w+\s*\{)/m.test(head)
  return (
    !isOtherJson(head) &&
    ((/"type"\s*:\s*"(?:record|enum|fixed)"/.test(head) && /"(?:name|fields)"\s*:/.test(head)) ||
      /"(?:schema|SchemaDefinition)"\s*:\s*"(?:\{|\[[\s\\{]|\\["n]|syntax|edition)|"schemaType"\s*:|"\$schema"\s*:\s*"[^"]*json-schema/.test(
        head,
      ))
  )
}

/** What a registry's response has beside its schema, if it does not say that it is one. */
const RESPONSE_KEY = /^(?:schema|id|guid|version|references|metadata|ruleSet|ts|deleted)$/

/** Whether it is sound JSON whose top is no schema, as that of a connector's config with a schema in it. */
function isOtherJson(text: string): boolean {
  try {
    const [top] = [JSON.parse(text) as Record<string, unknown>].flat()
    const { type, schema, subject, schemaType, $schema, SchemaDefinition } = top!
    const isResponse = schema && (subject || schemaType || Object.keys(top!).every((key) => RESPONSE_KEY.test(key)))
    const isAvro = typeof top === 'string' || /^(?:record|enum|fixed|array|map|\[object Object])/.test(String(type))
    return !(isResponse || isAvro || $schema || SchemaDefinition)
  } catch {
    return false
  }
}
