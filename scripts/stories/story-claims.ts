/** For the tests that pin what the stories' texts claim. */
import { expect, it } from 'vitest'
import { readRecording } from './load-stories.ts'
import { readStep } from './story-text.ts'

/** By step: parts of its arrows, state and fields. Which values a step has changed depends on races, so that mark is left out. */
export function pin(name: string, claims: Readonly<Record<string, readonly string[]>>): void {
  it.each(Object.entries(claims))(`${name}#%s`, async (id, parts) => {
    const { arrows, state, fields } = await readStep(name, id)
    const shown = [...arrows, ...state, ...fields].join('\n').replaceAll('*', '') + '\n'
    for (const part of parts) expect(shown).toContain(part)
  })
}

/** The values of a field that a step shows. */
export async function valuesOf(name: string, id: string, field: string): Promise<string[]> {
  const { fields } = await readStep(name, id)
  return fields.flatMap((line) => new RegExp(`\\.${field} = "?(.*?)"?$`).exec(line)?.[1] ?? [])
}

export async function arrowsOf(recording: string, kind: 'request' | 'response', api: string) {
  return (await readRecording(recording)).arrows.filter(({ row }) => row.kind === kind && row.title === api)
}
