import { describe, expect, it, vi } from 'vitest'
import { editAndReport, hexDecode, hexEncode, spliced, type FrameSpec } from '../../codec/index.ts'
import type { ByteDocument } from './byte-document.ts'
import { createByteDocument } from './create-document.ts'
import { KEYSTROKE_PAUSE_MS } from './history.ts'

const COMMIT = hexDecode('0003000000000000002affffffff00000000019000000000')!
const SPEC: FrameSpec = { format: 'reading:OffsetCommitValue' }
const commit = () => createByteDocument({ id: 'one', bytes: COMMIT, spec: SPEC })

describe('a document', () => {
  it('changes its bytes by an edit, and goes back and forth', async () => {
    const document = commit()
    await document.edit({ op: 'set', path: pathOf(document, 'metadata'), value: 'hi' })
    const edited = hexEncode(bytesOf(document))
    expect(edited).toContain('00026869')
    expect(document.undo()).toBe(true)
    expect(bytesOf(document)).toEqual(COMMIT)
    expect(document.redo()).toBe(true)
    expect(hexEncode(bytesOf(document))).toBe(edited)
    expect(document.redo()).toBe(false)
  })

  it('keeps the bytes where a value does not fit, and says why until the field is left', async () => {
    const document = commit()
    await document.edit({ op: 'set', path: pathOf(document, 'leaderEpoch'), value: 2 ** 40 })
    expect(document.store.getState().refusal?.message).toContain('int32')
    expect(bytesOf(document)).toEqual(COMMIT)
    document.settle()
    expect(document.store.getState().refusal).toBeNull()
  })

  it('reads its bytes in another way, which is undone like an edit', () => {
    const document = commit()
    document.amend({ spec: { format: 'recordset' } })
    expect(document.store.getState().layout.problems).not.toEqual([])
    document.undo()
    expect(document.store.getState().layout.problems).toEqual([])
  })

  it('ends with the last keystroke when edits follow each other without waiting, as one step', async () => {
    const document = commit()
    const path = pathOf(document, 'metadata')
    await Promise.all(['a', 'ab', 'abc'].map((value) => document.type(path, value)))
    expect(hexEncode(bytesOf(document))).toContain('0003616263')
    expect(document.undo()).toBe(true)
    expect(bytesOf(document)).toEqual(COMMIT)
    expect(document.undo()).toBe(false)
  })

  it('makes one step of each typed value, however slowly its keys arrive', async () => {
    vi.useFakeTimers()
    const document = commit()
    const typeSlowly = async (...texts: string[]) => {
      for (const text of texts) {
        await document.type(pathOf(document, 'metadata'), text)
        vi.advanceTimersByTime(60 * KEYSTROKE_PAUSE_MS)
      }
      document.settle()
      await document.flush()
      return bytesOf(document)
    }
    const first = await typeSlowly('a', 'ab')
    await typeSlowly('abc', 'abcd')
    vi.useRealTimers()
    document.undo()
    expect(bytesOf(document)).toEqual(first)
    document.undo()
    expect(bytesOf(document)).toEqual(COMMIT)
    expect(document.undo()).toBe(false)
  })

  it('takes back all that was typed into a field, and leaves no step of it', async () => {
    vi.useFakeTimers()
    const document = commit()
    const typed = (name: string, value: string | number) =>
      document.edit({ op: 'set', path: pathOf(document, name), value })
    await typed('leaderEpoch', 7)
    document.undo()
    await typed('leaderEpoch', 9)
    document.settle()
    const { bytes } = document.store.getState()
    document.undo()
    document.redo()
    for (const text of ['a', 'ab', 'abc']) {
      await typed('metadata', text)
      vi.advanceTimersByTime(KEYSTROKE_PAUSE_MS)
    }
    await document.cancel(pathOf(document, 'metadata'))
    expect(bytesOf(document)).toBe(bytes)
    expect(document.undo()).toBe(true)
    expect(bytesOf(document)).toBe(COMMIT)
    expect(document.undo()).toBe(false)
    await typed('metadata', 'x')
    await document.cancel(pathOf(document, 'metadata'))
    // What could be redone before can be redone again.
    expect(document.redo()).toBe(true)
    expect(bytesOf(document)).toBe(bytes)
    vi.useRealTimers()
  })

  it('takes back nothing that was left or made elsewhere, also while edits are under way', async () => {
    const document = commit()
    const [epoch, metadata] = [pathOf(document, 'leaderEpoch'), pathOf(document, 'metadata')]
    const edits = [
      document.edit({ op: 'set', path: epoch, value: 1 }),
      document.edit({ op: 'set', path: metadata, value: 'kept' }),
    ]
    document.settle()
    edits.push(document.edit({ op: 'set', path: metadata, value: 'typed' }), document.cancel(metadata))
    await Promise.all(edits)
    const edited = hexEncode(bytesOf(document))
    expect(edited).toContain('00046b657074')
    await document.cancel(metadata)
    await document.cancel(epoch)
    expect(hexEncode(bytesOf(document))).toBe(edited)
  })

  it('makes the edits after one whose code could not be loaded', async () => {
    let calls = 0
    const document = createByteDocument(
      { id: 'one', bytes: COMMIT, spec: SPEC },
      {
        editAndReport: (layout, edit) =>
          calls++ === 0
            ? Promise.reject(new TypeError('Failed to fetch dynamically imported module'))
            : editAndReport(layout, edit),
      },
    )
    const path = pathOf(document, 'metadata')
    await document.edit({ op: 'set', path, value: 'a' })
    expect(document.store.getState().refusal?.message).toContain('Failed to fetch')
    await document.edit({ op: 'set', path, value: 'ab' })
    expect(hexEncode(bytesOf(document))).toContain('00026162')
  })
})

describe('the marks of a change', () => {
  const EPOCH = { start: 10, end: 14 }
  const marksOf = (document: ByteDocument) => {
    const { changed, was } = document.store.getState()
    return { changed, was: was?.text }
  }
  const set = (document: ByteDocument, name: string, value: string | number) =>
    document.edit({ op: 'set', path: pathOf(document, name), value })

  it('are those of the last edit, undo or redo only', async () => {
    const document = commit()
    await set(document, 'offset', 1)
    await set(document, 'leaderEpoch', 7)
    expect(marksOf(document)).toEqual({ changed: [EPOCH], was: '-1' })
    for (const step of [() => document.undo(), () => document.redo()]) {
      step()
      expect(marksOf(document)).toEqual({ changed: [EPOCH], was: undefined })
    }
  })

  it('outlast a refusal, and typing that is taken back', async () => {
    const document = commit()
    await set(document, 'leaderEpoch', 7)
    document.settle()
    const marks = marksOf(document)
    await set(document, 'leaderEpoch', 2 ** 40)
    expect(marksOf(document)).toEqual(marks)
    await set(document, 'metadata', 'x')
    await document.cancel(pathOf(document, 'metadata'))
    expect(marksOf(document)).toEqual(marks)
    await set(document, 'metadata', 'x')
    await set(document, 'metadata', '')
    expect(marksOf(document)).toEqual(marks)
  })

  it('are cleared by a replacement, even with the same bytes', async () => {
    const document = commit()
    await set(document, 'leaderEpoch', 7)
    document.undo()
    document.replace({ bytes: COMMIT })
    expect(marksOf(document).changed).toEqual([])
  })

  it('are the bytes that a fix wrote, also after its redo', () => {
    const document = commit()
    const splices = [
      { start: 12, end: 12, bytes: Uint8Array.of(1) },
      { start: 3, end: 5, bytes: new Uint8Array() },
    ]
    const { layout } = document.store.getState()
    document.replace({ bytes: spliced(COMMIT, splices) })
    document.markFix(layout, splices)
    expect(marksOf(document).changed).toEqual([{ start: 10, end: 11 }])
    document.undo()
    expect(marksOf(document).changed).toEqual([])
    document.redo()
    expect(marksOf(document).changed).toEqual([{ start: 10, end: 11 }])
  })
})

const bytesOf = (document: ByteDocument): Uint8Array => document.store.getState().bytes

function pathOf(document: ByteDocument, name: string): string {
  const { layout } = document.store.getState()
  for (let row = 0; row < layout.rowCount; row++) if (layout.name(row) === name) return layout.path(row)
  throw new Error(`no ${name}`)
}
