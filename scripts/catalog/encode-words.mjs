/**
 * Collects the catalog's descriptions: each sentence once, and for each message the numbers of its fields' sentences.
 */

/**
 * `sentences` is one text with one sentence in each line. `fields` has a line for each message with descriptions: its
 * name, then for each field in the order of its file (common structs last) the number of its sentence in base 36, empty
 * if there is none.
 */
export function encodeWords(messages, words) {
  const numbers = new Map()
  const number = (sentence) => numbers.getOrInsert(sentence, numbers.size).toString(36)
  const lines = messages.map((schema) => {
    const cells = fieldsOf(schema).map((field) => (field.about ? number(field.about) : ''))
    return cells.some((cell) => cell !== '') ? `${schema.name} ${cells.join(',')}` : ''
  })
  const apis = Object.fromEntries(
    words.apis.map(({ apiKey, summary, about, since, kip }) => [apiKey, { summary, about, since, kip }]),
  )
  return {
    sentences: [...numbers.keys()].join('\n'),
    fields: lines.filter(Boolean).join('\n'),
    nodes: words.nodes,
    apis,
  }
}

const fieldsOf = (node) =>
  (node.fields ?? [])
    .flatMap((field) => [field, ...fieldsOf(field)])
    .concat((node.commonStructs ?? []).flatMap((struct) => fieldsOf(struct)))
