import { readFileSync } from 'node:fs'
import mermaid from 'mermaid'
import { expect, it } from 'vitest'
import { encodeFrame, hexEncode } from '../../codec/index.ts'
import { sweep } from '../../codec/testdata/levels.ts'
import { runWith } from '../testing/fake-io.ts'

const ENTITIES: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"', '#39': "'" }
const decode = (text: string): string => text.replace(/&([#\w]+);/g, (_, name: string) => ENTITIES[name]!)

/** What Mermaid itself reads and draws. */
async function parse(text: string) {
  expect(await mermaid.parse(text)).toMatchObject({ diagramType: 'sequence', warnings: [] })
  const { svg } = await mermaid.render('diagram', text)
  const texts = (kind: string) => [
    ...svg.matchAll(new RegExp(`<text class="${kind}[^>]*data-id="([^"]+)"[^>]*>([^<]*)<`, 'g')),
  ]
  const names = new Map(texts('actor').map(([, id, name]) => [id!, decode(name!)]))
  const arrows = texts('messageText').map(([, id, label]) => {
    const [from, to] = id!.match(/p\d+/g)!
    return `${names.get(from)!} > ${names.get(to!)!}: ${decode(label!)}`
  })
  return { names: [...names.values()], arrows }
}

const draw = (input: Uint8Array | string, ...options: string[]) =>
  runWith(['frames', '-f', 'mermaid', ...options], input)
const incident = (name: string): Buffer => readFileSync(`codec/testdata/incidents/${name}`)

it('draws a rebalance, with its held requests and folds', async () => {
  const { out, status } = await draw(readFileSync('public/captures/samples/rebalance.pcap'), '--filter=group=shipping')
  const { names, arrows } = await parse(out)
  expect([status, names.slice(0, 2)]).toEqual([0, ['shipping-1', 'shipping-2']])
  expect(arrows).toContain('Broker 2 > shipping-1: REBALANCE_IN_PROGRESS')
  expect(arrows).toContainEqual(expect.stringMatching(/^shipping-2 > Broker 2: JoinGroup .*held for/))
  expect(out).toMatch(/^ {2}activate p\d$[^]*^ {2}deactivate p\d$/m)
})

it.each(sweep(['time<20s', 'time>30s time<36s', 'time>165s time<172s']))(
  'is valid for the brokers, proxy and closes of %s',
  async (range) => {
    const { out } = await draw(incident('six-stories.pcap.gz'), `--filter=${range} -Fetch -BrokerHeartbeat`)
    expect((await parse(out)).arrows.length).toBeGreaterThan(5)
  },
)

it('stays within the 50,000 characters that Mermaid accepts', async () => {
  const { out } = await draw(
    readFileSync('codec/testdata/captures/rare-incidents/mermaid-long-labels.pcap.gz'),
    '--filter=Produce',
  )
  expect(out.length).toBeLessThanOrEqual(50_000)
  expect(out.match(/->>p\d+: Produce /g)).toHaveLength(190)
  expect(await mermaid.parse(out)).toMatchObject({ diagramType: 'sequence' })
})

it('marks a pause of seconds', async () => {
  const { out } = await draw(incident('idle-drop.pcap.gz'))
  expect(out).toMatch(/^ {2}Note over p0,p\d: 1\d\.\d s later$/m)
  await parse(out)
})

it('asks for a filter beyond its limit', async () => {
  const { out, notes, status } = await draw(incident('broker-killed.pcap.gz'))
  expect([status, out]).toEqual([2, ''])
  expect(notes).toMatch(/limit is 200: narrow it with --filter/)
})

it('prints a command for each finding of a long capture, and each command draws its steps', async () => {
  const capture = incident('broker-killed.pcap.gz')
  const { notes } = await draw(capture, '--topic-name', 'AAAAAAAAAAAAAAAAAAAAAg=orders')
  const commands = notes.split('\n').filter((line) => line.startsWith('  wirescope '))
  const { findings } = JSON.parse((await runWith(['summary', '-f', 'json'], capture)).out) as { findings: unknown[] }
  expect(commands).toHaveLength(findings.length)
  for (const command of sweep(commands)) {
    const { out, status } = await runWith(command.trim().split(' ').slice(1), capture)
    expect(status, command).toBe(0)
    expect(out).toMatch(/Note over p0(,p\d)?: 1\. /)
    expect((await parse(out)).arrows.length).toBeGreaterThan(1)
  }
  expect(commands[0]).toContain('--topic-name=AAAAAAAAAAAAAAAAAAAAAg=orders --format mermaid --finding broker-down-1')
})

it('refuses a finding that does not exist, or that cannot be drawn', async () => {
  const capture = incident('idle-drop.pcap.gz')
  expect((await draw(capture, '--finding=x')).notes).toMatch(/there is no finding "x"\.\nTo draw a finding:/)
  expect((await draw(capture, '--finding=x', '--filter=Fetch')).notes).toContain('and no --filter')
  expect((await runWith(['frames', '--finding=x'], capture)).notes).toContain('needs --format mermaid')
})

it.each([
  'a;b',
  '#35; x',
  '%% c',
  '%%{init: {}}%%',
  '<br>x<img src=y>',
  'wrap: x',
  'end',
  'a->>b: c',
  '$$x$$',
  'x@{ "a": 1 }',
  'style a:#f;',
  'äß漢',
])('keeps the name %s as text', async (name) => {
  const bytes = encodeFrame({
    side: 'request',
    apiKey: 11,
    version: 5,
    header: { clientId: name },
    body: { groupId: name },
  })
  const other = encodeFrame({
    side: 'request',
    apiKey: 10,
    version: 1,
    header: { clientId: name },
    body: { key: name },
  })
  const { names, arrows } = await parse((await draw(`${hexEncode(bytes)}\n${hexEncode(other)}\n`)).out)
  expect(names[0]).toBe(name)
  expect(arrows).toHaveLength(2)
  expect(arrows[1]!.split(': FindCoordinator')[1]).toContain(name)
})

it('shortens a client id that would exceed the size limit of Mermaid', async () => {
  const header = { clientId: `${';'.repeat(30_000)}-7` }
  const { out } = await draw(hexEncode(encodeFrame({ side: 'request', apiKey: 12, version: 1, header, body: {} })))
  expect((await parse(out)).names[0]).toMatch(/^;{40}….{1,39}$/)
})

it('has no password, also where a broker repeats it', async () => {
  const { out } = await draw(readFileSync('codec/testdata/captures/damaged/echoed-password.pcap'), '--show-secrets')
  expect((await parse(out)).arrows.length).toBeGreaterThan(1)
  expect(out).not.toContain('Pw7test')
})
