/** Elements of an array without their message. */
import { describe, expect, it } from 'vitest'
import { runWith } from '../../testing/fake-io.ts'

const PARTITIONS = '0000 00000000 00000001 00000002 00000001 00000002 00000001 00000001\n'.repeat(2)
const CONFIG = `0010${Buffer.from('ssl.key.password').toString('hex')}000e${Buffer.from('example-secret').toString('hex')}`
const decode = (input: string, ...args: string[]) => runWith(['decode', ...args], input)

describe('decode of a part', () => {
  it('names the array and the versions that fit alike, once the API is named', async () => {
    const { status, out } = await decode(PARTITIONS, '--api', 'Metadata')
    expect([status, out.split('\n')[0]]).toEqual([
      0,
      'Could be Topics.Partitions of Metadata response v0 to v4, 60 bytes',
    ])
    expect((await decode(PARTITIONS)).out).not.toContain('Topics.Partitions of')
  })

  it('has the API, the array and the values in JSON', async () => {
    const { out } = await decode(PARTITIONS, '--api', 'Metadata', '-f', 'jsonl')
    const { nodes, ...frame } = JSON.parse(out) as { nodes: unknown[] }
    expect(frame).toMatchObject({
      apiName: 'Metadata',
      side: 'response',
      part: 'Topics.Partitions',
      confidence: 'could be',
    })
    expect(nodes).toContainEqual(expect.objectContaining({ path: 'Partitions[1].LeaderId', value: 1 }))
  })

  it.each(['tree', 'json', 'hex', 'markdown'])('masks a secret in the format %s', async (format) => {
    const { out } = await decode(CONFIG, '--api', 'AlterConfigs', '-f', format)
    expect(out).toContain('ssl.key.password')
    expect(out).not.toMatch(/example|65 ?78 ?61 ?6d/)
  })

  it('is certain only if all is chosen, and fails where the bytes end', async () => {
    const chosen = ['--api', 'MetadataResponse', '--version', '0', '--layout', 'part:Topics.Partitions']
    const { status, out } = await decode(`${PARTITIONS}0000 00`, ...chosen)
    expect([status, out.split('\n')[0]]).toEqual([1, 'Topics.Partitions of Metadata response v0, 63 bytes'])
  })

  it.each([
    [[], 'needs --api'],
    [['--api', 'Metadata'], 'its parts are part:Brokers, part:Topics, part:Topics.Partitions'],
    [['--api', 'Heartbeat'], 'it has no array of structs'],
  ])('refuses an array that %j does not have', async (args, message) => {
    const { status, notes } = await decode(PARTITIONS, '--layout', 'part:Partitions', ...args)
    expect([status, notes]).toEqual([2, expect.stringContaining(message)])
  })
})
