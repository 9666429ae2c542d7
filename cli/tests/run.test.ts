import { describe, expect, it } from 'vitest'
import packageJson from '../../package.json' with { type: 'json' }
import { runWith } from '../testing/fake-io.ts'
import { OutputClosed } from '../process/io.ts'

describe('wirescope', () => {
  it('prints its version', async () => {
    expect(await runWith(['--version'])).toMatchObject({ status: 0, out: `${packageJson.version}\n` })
  })

  it.each([['--help'], ['-h'], ['help']])('lists its commands for %s', async (option) => {
    const { status, out } = await runWith([option])
    expect(status).toBe(0)
    for (const name of ['decode', 'frames', 'tap', 'serve', 'encode', 'diff', 'schema', 'picture'])
      expect(out).toMatch(new RegExp(`^  ${name} `, 'm'))
  })

  it.each(['decode', 'frames', 'tap', 'serve', 'encode', 'diff', 'schema', 'picture'])(
    'has help with examples for %s',
    async (name) => {
      const { status, out } = await runWith([name, '--help'])
      expect(status).toBe(0)
      expect(out).toMatch(/^Usage: wirescope /)
      expect(out).toMatch(/\nExamples:\n {2}(?:echo .* \| )?wirescope/)
      expect(await runWith(['help', name])).toMatchObject({ status: 0, out })
    },
  )

  it.each([
    [[], 'which command'],
    [['bogus'], 'no command "bogus"'],
    [['decode', '--bogus'], '--bogus'],
    [['decode', 'a', 'b'], 'one file at a time'],
    [['decode', '00', '00', '00', '0f'], 'from standard input: echo ... | wirescope decode'],
    [['decode', '--api', 'Fech'], 'there is no API "Fech"'],
    [['decode', '--api', 'Offset'], 'Did you mean'],
    [['decode', '--api', 'LeaderAndIsr', '--version', '99'], '0 to 7, not 99'],
    [['decode', '--version', 'x'], '--version must be an integer'],
    [['decode', '--side', 'left'], 'request, response'],
    [['decode', '--layout', 'value:Nonsense'], 'no layout "value:Nonsense"'],
    [['decode', '--layout', 'reading:nonsense'], 'sasl-scram'],
    [['decode', '--limit', 'much'], 'a number of bytes'],
    [['decode', '--form', 'morse'], 'not one of: binary, hex'],
    [['encode', '--to', 'cobol'], 'not one of: hex, raw'],
    [['encode'], '--api is missing'],
    [['encode', '--api', 'Fetch'], '--side is missing'],
    [['encode', '--api', 'LeaderAndIsrRequest'], '--version is missing; LeaderAndIsr has 0 to 7'],
    [['encode', '--api', 'OffsetCommitValue'], '--version is missing; OffsetCommitValue has'],
    [['diff', 'Fetch'], 'two versions'],
    [['diff', 'LeaderAndIsr', '1', '99'], 'from 0 to 7'],
    [['diff', 'Fetch.1', 'Produce.2'], 'of one message'],
    [['schema', 'Nonsense'], 'no API "Nonsense"'],
    [['schema', 'Fetch', '--sample', 'smallest'], 'needs a --version'],
    [['schema', '--version', '3'], 'NAME is missing'],
    [['picture', '--look', 'grid'], 'not one of: fields, diagram'],
    [['picture', '--blank', 'names,types'], '--blank "types" is not one of: names, values, bytes'],
    [['picture', '--blank', ''], 'not one of: names, values, bytes'],
    [['picture', '--width', '10'], '--width must be an integer from 320 to'],
    [['picture', '--frame', '0'], '--frame must be an integer from 1'],
  ])('says what is wrong with %j, and ends with 2', async (args, message) => {
    const { status, out, notes } = await runWith(args, '{}')
    expect({ status, out }).toEqual({ status: 2, out: '' })
    expect(notes).toContain(message)
    expect(notes).toMatch(/\nTry: wirescope .*--help$/)
  })

  it('ends quietly if nobody reads its output any more', async () => {
    const write = () => Promise.reject(new OutputClosed())
    expect(await runWith(['schema'], '', { write })).toMatchObject({ status: 0, notes: '' })
  })
})
