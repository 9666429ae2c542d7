import { expect, it } from 'vitest'
import { spliced } from '../../bytes/byte-arrays.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import { maskBytes, overlaps, secretsIn } from '../../layout/secrets.ts'
import { diagnose } from '../diagnose.ts'

it('masks all new bytes of a change that replaces masked ones', () => {
  const authBytes = utf8Encode('\0alice\0wonderland')
  const login = encodeFrame({
    side: 'request',
    apiKey: 36,
    version: 1,
    header: { clientId: 'loom' },
    body: { authBytes },
  })
  const length = login.length - authBytes.length - 4
  const littleEndian = login.slice(length, length + 4).reverse()
  const { layout, explanations } = diagnose(spliced(login, [{ start: length, end: length + 4, bytes: littleEndian }]))
  const changes = explanations[0]!.fix!.changes
  const replacing = changes.filter(({ start, end }) => overlaps(secretsIn(layout), start, end))
  expect(replacing.map(({ bytes, secrets = [] }) => maskBytes(bytes, secrets))).toEqual([utf8Encode('****')])
})
