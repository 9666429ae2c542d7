import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, it } from 'vitest'
import { FileButton } from './file-button.tsx'

const NAMES = ['._a.avsc', 'a.avsc']

afterEach(cleanup)

it.each([
  ['leaves out the hidden files of a folder', true, ['a.avsc']],
  ['keeps a hidden file that is chosen by name', false, NAMES],
])('%s', (_, isFolder, expected) => {
  const taken: File[] = []
  render(
    <FileButton variant="line" label="Files" isFolder={isFolder} onFiles={(files) => taken.push(...files)}>
      Choose
    </FileButton>,
  )
  fireEvent.change(screen.getByLabelText('Files'), { target: { files: NAMES.map((name) => new File([], name)) } })
  expect(taken.map(({ name }) => name)).toEqual(expected)
})
