/** The verdict on pasted texts whose words could be taken for bytes, or say what the bytes are. */
import { readFileSync } from 'node:fs'
import { fireEvent, screen, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderApp } from '../../../testing/render-app.tsx'

it.each([
  ['count-below', /Malformed/],
  ['count-fills-the-gap', /brokers keep waiting/],
  ['named-response', /Malformed.*Apply fix/],
  ['stale-name', /Well-formed/],
  ['quoted-produce', /Well-formed/],
  ['quoted-cyrillic', /Well-formed/],
  ['quoted-little-endian', /1 mistake.*Apply fix/],
])('judges %s', async (name, verdict) => {
  await renderApp('?paste')
  const value = readFileSync(`codec/testdata/paste/bytes-in-prose/${name}.txt`, 'utf8')
  fireEvent.change(screen.getByRole('textbox', { name: 'Bytes in any form' }), { target: { value } })
  await waitFor(() => expect(screen.getByRole('group', { name: 'Verdict' }).textContent).toMatch(verdict))
})
