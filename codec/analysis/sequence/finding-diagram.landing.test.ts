import { expect, it } from 'vitest'
import { formatMermaid, rowText, sequencePicture, stateOfStep } from '../../index.ts'
import { analyseCapture, incidentBytes } from '../../testdata/sequences.ts'
import { drawFinding, withStepTexts } from './finding-diagram.ts'

/** Closes, refusals, TLS alerts, held requests, and frames that were listed late. */
const INCIDENTS = [
  'broker-frozen',
  'broker-killed',
  'broker-killed-go',
  'certificate-untrusted-java',
  'duplicates',
  'idle-drop',
  'consumer-lag',
  'sasl-session-expired',
  'scram-nonce',
]

it.each(INCIDENTS)('draws every step of the findings of %s, in the order of time', async (name) => {
  const { read, analysis } = await analyseCapture(incidentBytes(name))
  const findings = analysis.inspection.findings.report()
  expect(findings).not.toEqual([])
  for (const { id, evidence } of findings) {
    const { lanes, rows } = await drawFinding(read, analysis, evidence, [])
    const drawn = new Set(rows.flatMap(({ steps }) => steps))
    expect([...drawn], id).toEqual(evidence.map((_, i) => i + 1))
    const times = rows.flatMap(({ row }) => row.time ?? [])
    expect(times, id).toEqual(times.toSorted((a, b) => a - b))
    for (const { title } of evidence) expect(title, id).toMatch(/^\S.{2,40}[^.]$/)
    const used = new Set(rows.flatMap(({ row }) => (row.kind === 'fold' ? [] : [row.from, row.to])))
    expect(used, id).toEqual(new Set(lanes.keys()))
    const arrows = rows.flatMap(({ row }) => (row.kind === 'fold' ? [] : row))
    for (const end of arrows) {
      const api = /(\w+) gets no response/.exec(rowText(end, lanes))?.[1]
      // A client can also send it after the broker has closed its side.
      const between = arrows

        .filter(({ from, to }) => [from, to].every((lane) => [end.from, end.to].includes(lane)))
      const unanswered = between.filter(({ exchange }) => exchange >= 0 && analysis.list.partner(exchange) < 0)
      expect(
        unanswered.map(({ title }) => title),
        id,
      ).toEqual(expect.arrayContaining(api ? [api] : []))
    }
  }
})

it.each([
  ['broker-killed', ['producer', 'client not known', 'leads orders-0', 'leads orders-1', 'led orders-2']],
  ['blocked-loop', ['group thumbnailers', 'coordinator']],
])('gives the lanes of %s their roles', async (name, roles) => {
  const { read, analysis } = await analyseCapture(incidentBytes(name))
  const { lanes } = await drawFinding(read, analysis, analysis.inspection.findings.report()[0]!.evidence, [])
  expect(lanes.map(({ detail }) => detail)).toEqual(roles)
})

it('does not show the state of a long step after that of the next', async () => {
  const { analysis } = await analyseCapture(incidentBytes('broker-frozen'))
  const { evidence } = analysis.inspection.findings.report().find(({ code }) => code === 'slow-replication')!
  const [wait, meanwhile] = evidence.map((_, i) => stateOfStep(analysis.notes.model, evidence, i).time!)
  expect(wait).toBeLessThanOrEqual(meanwhile!)
})

it('marks a pause once, in the picture as in Mermaid', async () => {
  const { read, analysis } = await analyseCapture(incidentBytes('idle-drop'))
  const { evidence } = analysis.inspection.findings.report()[0]!
  const diagram = withStepTexts(await drawFinding(read, analysis, evidence, []), evidence)
  const noted = formatMermaid(diagram).match(/[\d.]+ s(?= later$)/gm)
  expect(noted).toContain('7.8 s')
  const texts = sequencePicture(diagram).shapes.flatMap((shape) => ('text' in shape ? shape.text : []))
  expect(texts.filter((text) => text.startsWith('+'))).toEqual(noted!.map((length) => `+${length}`))
})

it('keeps the evidence in the whole sequence, and does not call a queued request held', async () => {
  const { draw } = await analyseCapture(incidentBytes('broker-killed'))
  const text = draw({ follow: { kind: 'finding', name: 'broker-down-1' } }).lines.join('\n')
  expect(text).toMatch(/order-api to Broker 1: Produce .*held for 12\.0 s/)
  expect(text).toMatch(/order-api to Broker 2: Metadata .*queued for 11\.2 s/)
})

it('draws a refused connection, labels a proof by its field, and opens a fold into its exchanges', async () => {
  const { read, analysis } = await analyseCapture(incidentBytes('broker-killed'))
  const { evidence } = analysis.inspection.findings.report()[0]!
  const folded = await drawFinding(read, analysis, evidence, [])
  expect(folded.rows.map(({ row }) => rowText(row, folded.lanes)).join('\n')).toContain('Broker 3: Connection refused')
  const opened = await drawFinding(read, analysis, evidence, [folded.rows[0]!.row.range!])
  expect([folded, opened].map(({ rows }) => rows[0]!.row.kind)).toEqual(['fold', 'request'])
  const [before, after] = [folded, opened].map(({ rows }) => rows.filter(({ row }) => row.kind === 'request').length)
  expect(after! - before!).toBe(Number.parseInt(folded.rows[0]!.row.title))
  expect(folded.rows.filter(({ row }) => row.kind === 'fold' || row.folded > 0)).toHaveLength(3)
  const { row } = folded.rows.find(({ steps }) => steps.includes(3))!
  expect(rowText(row, folded.lanes)).toBe('Broker 2 to order-api: Metadata response orders-2, LeaderId 1')
})

it('draws the acknowledgement of records that an outage has lost', async () => {
  const { read, analysis } = await analyseCapture(incidentBytes('log-truncated'))
  const { code, evidence } = analysis.inspection.findings.report()[0]!
  const { lanes, rows } = await drawFinding(read, analysis, evidence, [])
  const proofs = rows.flatMap(({ row, steps }) => (steps.length > 0 ? rowText(row, lanes) : []))
  expect(code).toBe('broker-down')
  expect(proofs.join('\n')).toMatch(/Acks 1[^]*BaseOffset 21[^]*Connection refused[^]*BaseOffset 14/)
})
