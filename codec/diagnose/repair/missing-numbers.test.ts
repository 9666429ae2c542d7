/** An array without its count, a string without its length, and a struct without its tag buffer. */
import { expect, it } from 'vitest'
import { diagnose, formatExplanation, hexEncode, spliced } from '../../index.ts'
import { framed } from '../../testdata/fixtures.ts'

const text = (value: string) => hexEncode(new TextEncoder().encode(value))
const header = (apiAndVersion: string) => `${apiAndVersion} 00000007 0008 ${text('oven-cli')}`
const LOAVES = text('loaves')
const MEMBER = text('consumer-1-5f0c3c1e-7d6b-4c89-9f0e')

// The encoder left out what is in brackets.
it.each([
  ['count', 'body.Topics', `${header('00030001')} [00000002] 0006 ${LOAVES} 0005 ${text('rolls')}`],
  ['count', 'body.Topics', `${header('00030001')} [00000028] ${`0006 ${LOAVES}`.repeat(40)}`],
  ['count', 'body.GroupsNames', `${header('002a0002')} 00 [02] 0c ${text('early-shift')} 00`],
  ['count', 'body.GroupsNames', `${header('002a0002')} 00 [c901] ${`07 ${LOAVES}`.repeat(200)} 00`],
  ['count', 'body.Resources', `${header('00200002')} [00000001] 02 0006 ${LOAVES} ffffffff 00`],
  [
    'count',
    'body.Topics[0].PartitionIndexes',
    `${header('00090001')} 0001 67 00000001 0006 ${LOAVES} [00000002] 00000008 00000009`,
  ],
  ['length', 'body.Topics[1].Name', `${header('00030001')} 00000002 0006 ${LOAVES} [0009] ${text('brötchen')}`],
  ['length', 'body.Groups[0]', `${header('000f0000')} 00000001 [0006] ${LOAVES}`],
  ['length', 'header.clientId', `00030001 00000007 [0008] ${text('oven-cli')} 00000001 0006 ${LOAVES}`],
  ['length', 'body.MemberId', `${header('000c0004')} 00 07 ${LOAVES} 00000007 [23] ${MEMBER} 00 00`],
  // The next length, 0x23, looks like more text.
  ['length', 'body.ClientSoftwareName', `${header('00120003')} 00 [07] ${LOAVES} 23 ${MEMBER} 00`],
])('inserts the %s of %s (%#)', (number, path, template) => {
  const broken = framed(template.replace(/\[\w+\]/, ''))
  const { rootCause, explanations } = diagnose(broken)
  const best = explanations[0]!
  expect(rootCause).toMatchObject({ code: `${number}-missing`, path })
  expect(formatExplanation(best)).toContain(`The ${number} of ${path} at`)
  expect(spliced(broken, best.fix!.changes)).toEqual(framed(template.replaceAll(/[[\]]/g, '')))
})

it.each([
  ['count-off', `${header('00030001')} 00000003 0006 ${LOAVES} 0006 ${LOAVES}`],
  ['length-form', `${header('00030001')} 0002 0006 ${LOAVES} 0006 ${LOAVES}`],
  ['field-missing', header('00030001')],
  ['no-plus-one', `${header('000c0004')} 00 07 ${LOAVES} 00000007 22 ${MEMBER} 00 00`],
])('leaves %s alone', (code, frame) => {
  expect(diagnose(framed(frame)).rootCause?.code).toBe(code)
})

it('inserts the tag buffers of all structs inside tagged fields', () => {
  const response = (leader: string) => {
    const partition = `00000000 0006 ${'0000000000000007'.repeat(3)} 01 ffffffff 01 01 01 ${leader} `
    return framed(`00000018 00 00000000 0000 00000000 02 ${'5d0c9e72'.repeat(4)} 04 ${partition.repeat(3)} 00 00`)
  }
  const broken = response('08 00000002 00000005')
  const [best] = diagnose(broken, { side: 'response', apiKey: 1, version: 16 }).explanations
  expect(spliced(broken, best!.fix!.changes)).toEqual(response('09 00000002 00000005 00'))
})

it('misses no tag buffer in a header that has none', () => {
  const { explanations } = diagnose(framed(`${header('00070000')} 00000002`))
  expect(explanations[0]).toMatchObject({ code: 'other-version', version: 1 })
  expect(explanations.map(({ code }) => code)).not.toContain('header-tags-missing')
})
