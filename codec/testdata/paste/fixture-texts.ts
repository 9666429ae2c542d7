/** Every pasted text among the fixtures, by name. For tests only. */
import { readFileSync } from 'node:fs'
import { listFolder } from '../../../cli/process/folders.ts'
import { caseFiles } from '../case-files.ts'
import { formSamples, inputSamples } from './samples.ts'

export interface FixtureText {
  readonly name: string
  readonly text: string
}

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8')

const inFolder = (folder: string): FixtureText[] =>
  listFolder(new URL(`${folder}/`, import.meta.url))
    .filter((file) => /\.(?:txt|log|jsonl)$/.test(file))
    .map((file) => ({ name: `${folder}/${file}`, text: read(`${folder}/${file}`) }))

export const listFixtureTexts = (): FixtureText[] => [
  ...formSamples(),
  ...inputSamples(),
  ...[...caseFiles(), ...caseFiles('text-forms')].map(({ id, input }) => ({ name: id, text: input })),
  ...read('misread-pastes.jsonl')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as { name: string; input: string })
    .map(({ name, input }) => ({ name, text: input })),
  ...['bytes-in-prose', 'keys-and-values', 'tool-output', '../mixed-texts'].flatMap(inFolder),
]