/** Distinguishes schemas from other files and pasted text, without loading their parsers. */

/** Whether a file in a folder of schemas is read. */
export const isSchemaFileName = (name: string): boolean => /\.(?:avsc|avdl|proto|json)(?:\.gz|\.zst)?$/i.test(name)

/** Whether pasted text is a schema or a registry's response, even a broken one, and not bytes or a JSON value. */
export function looksLikeSchema(text: string): boolean {
  // Also in a Markdown fence, as a JSON string, or with typographic quotes.
  const given = text
    .slice(0, 1 << 14)
    .replace(/^\s*(?:```|~~~).*/, '')
    .replace(/[“”]/g, '"')
  const head = /^\s*"/.test(given) ? given.replace(/^\s*"|\\(?=")/g, '') : given
  if (!/^\s*[[{]/.test(head))
    return /^[ \t]*(?:(?:syntax|edition)\s*=\s*["'](?:proto|20)|(?:message|protocol)\s+\w+\s*\{)/m.test(head)
  return (
    (/"type"\s*:\s*"(?:record|enum|fixed)"/.test(head) && /"(?:name|fields)"\s*:/.test(head)) ||
    /"(?:schema|SchemaDefinition)"\s*:\s*"(?:[[{]|\\["n]|syntax|edition)|"schemaType"\s*:|"\$schema"\s*:\s*"[^"]*json-schema/.test(
      head,
    )
  )
}
