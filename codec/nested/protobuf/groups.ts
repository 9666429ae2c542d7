/**
 * Rewrites each proto2 group as a field and a nested message, which is what it declares. protobufjs refuses a group in a
 * oneof, and most of what a group may contain. The reader knows a group by its wire type.
 */

const TOKENS = new RegExp(
  [
    /\/\/.*|\/\*[^]*?(?:\*\/|$)/,
    /"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?/,
    /group\s+(?<name>[A-Za-z]\w*)(?<number>\s*=\s*\w+\s*(?:\[[^\][]*\]\s*)?)\{/,
    /(?<fieldsOnly>(?:oneof|extend)\s+[\w.]+\s*\{)/,
    /[\w.]+|[^]/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
)

interface Block {
  text: string
  readonly isGroup?: boolean
  /** Defined for a oneof or extend, which can hold no message: these follow it. */
  messages?: string
}

export function rewriteGroups(source: string): string {
  if (!/\bgroup\s/.test(source)) return source
  const open: Block[] = [{ text: '' }]
  for (const { 0: token, groups } of source.matchAll(TOKENS)) {
    const { name, number, fieldsOnly } = groups!
    const block = open.at(-1)!
    if (name !== undefined) {
      block.text += `${name} ${name === name.toLowerCase() ? `${name}_` : name.toLowerCase()}${number!};`
      open.push({ text: `message ${name} {`, isGroup: true })
    } else if (token === '{' || fieldsOnly !== undefined)
      open.push({ text: token, ...(token !== '{' && { messages: '' }) })
    else if (token !== '}' || open.length === 1) block.text += token
    else {
      open.pop()
      const parent = open.at(-1)!
      const text = `${block.text}}${block.messages ?? ''}`
      if (block.isGroup === true && parent.messages !== undefined) parent.messages += text
      else parent.text += text
    }
  }
  return open.map(({ text }) => text).join('')
}
