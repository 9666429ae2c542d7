import { expect, test } from 'vitest'
import { diagnose } from '../../../codec/index.ts'
import { framed } from '../../../codec/testdata/fixtures.ts'
import { explainDiagnosis, listFaults } from './mistake.ts'

test.each([
  ['0020', /^Possible cause: wrong length\.$/],
  ['0600', /^Likely cause: [a-z]/],
])('the length %s has a cause that says how sure it is, and a fix that does not repeat it', (length, wording) => {
  const diagnosis = diagnose(framed(`000c0000 00000001 000163 ${length} 6f7264657273 00000007 0008 6d656d6265722d31`))
  const { cause, fix } = explainDiagnosis(diagnosis, listFaults(diagnosis.layout)[0]!)
  expect(cause).toMatch(wording)
  expect(fix).not.toMatch(/(possible|likely) cause/i)
})
