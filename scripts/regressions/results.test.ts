/** The comparison of two builds: what counts as a difference, and how it is listed. */
import { describe, expect, it } from 'vitest'
import { runWith } from '../../cli/testing/fake-io.ts'
import { listDifferences, readResult } from './results.mjs'

const REQUEST = '0000000f 0012 0000 00000001 0005 68656c6c6f'

async function decode(text: string) {
  const { status, out } = await runWith(['decode', '--format', 'json'], text)
  return readResult('decode', { status, stdout: out })
}

const summary = (...findings: object[]) => readResult('summary', { status: 0, stdout: JSON.stringify({ findings }) })

describe('listDifferences', () => {
  it('finds none between two forms of one frame', async () => {
    expect(listDifferences(await decode(REQUEST), await decode('AAAADwASAAAAAAABAAVoZWxsbw=='))).toEqual([])
  })

  it('notices one other byte', async () => {
    const differences = listDifferences(await decode(REQUEST), await decode(REQUEST.replace('6f', '6e')))
    expect(differences).toEqual([expect.stringMatching(/^bytes: \[19 B \w+\] -> \[19 B \w+\]$/)])
  })

  it('names a lost frame, also if an equal one remains', async () => {
    const differences = listDifferences(await decode(`${REQUEST}\n${REQUEST}`), await decode(REQUEST))
    expect(differences).toContain('frames: [ApiVersions request v0] -> []')
  })

  it('names the exit status and an error message', async () => {
    expect(listDifferences(await decode(REQUEST), await decode('kafka: NOT_COORDINATOR'))).toEqual(
      expect.arrayContaining(['exit status of decode: [0] -> [1]', 'error messages: [] -> [NOT_COORDINATOR]']),
    )
  })

  it('compares the severity and order of findings, but not their wording', () => {
    const down = { code: 'broker-down', severity: 'warning', count: 1, message: 'Down.' }
    const slow = { ...down, code: 'slow-request' }
    expect(listDifferences(summary(down), summary({ ...down, message: 'Gone.' }))).toEqual([])
    expect(listDifferences(summary(down), summary({ ...down, severity: 'info' }))).toEqual([
      'findings: [warning broker-down (1)] -> [info broker-down (1)]',
    ])
    expect(listDifferences(summary(down, slow), summary(slow, down))).toEqual(['findings: in another order'])
  })

  it('reports output that ends in the middle', () => {
    expect(listDifferences(summary(), readResult('summary', { status: 0, stdout: '{"find' }))).toEqual([
      'output of summary: [] -> [not the expected JSON]',
    ])
  })
})
