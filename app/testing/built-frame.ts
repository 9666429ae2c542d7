/** Edits an example as a user does, and decodes the bytes that the page then shows. */
import { act, waitFor, within } from '@testing-library/react'
import { expect } from 'vitest'
import { decodeFrame, getApi, hexDecode, type Layout, type Side, type Value } from '../../codec/index.ts'
import { selectionStore } from '../document/selection.ts'
import { chooseVersion, find, hex, renderApp, row, rowMenu, showTab, unfold } from './render-app.tsx'

type Values = Readonly<Record<string, Value | undefined>>

/** Bytes are compared as text, and a path that the frame lacks has the value `undefined`. */
function readValue(layout: Layout, path: string): Value | undefined {
  const at = layout.row(path)
  if (at < 0) return undefined
  const value = layout.content(at) ?? layout.value(at)
  return value instanceof Uint8Array ? new TextDecoder().decode(value) : value
}

/** The grid has all of a frame's bytes only up to 512. */
export async function openExample(name: string, firstVersion: number, side: Side = 'request') {
  let version = firstVersion
  // The selection of an earlier visit would unfold its rows.
  act(() => selectionStore.getState().clear())
  const user = await renderApp(`api/${name}/?v=${version}&values=example`)
  if (side === 'response') await showTab(user, 'Response')
  const layout = (): Layout => decodeFrame(hexDecode(hex(side))!, { side, apiKey: getApi(name)!.apiKey, version })
  const findRow = (path: string): Promise<HTMLElement> => waitFor(() => row(side, path))
  const focus = async (path: string): Promise<void> =>
    user.click(find('.row-value, .editor-input', await findRow(path)))
  return {
    user,
    layout,
    /** Clicks a value, or its input if that is open already. */
    focus,
    row: (path: string) => row(side, path),
    unfold: (path: string) => unfold(user, side, path),
    async menu(path: string, ...labels: string[]): Promise<void> {
      await findRow(path)
      await rowMenu(user, side, path, ...labels)
    },
    /** Deletes a value, types another key by key, and accepts it. */
    async type(path: string, text: string): Promise<void> {
      await focus(path)
      await user.keyboard(`{Control>}a{/Control}{Backspace}${text}{Enter}`)
    },
    /** Types into the editor that an edit opens by itself. */
    async typeOn(path: string, keys: string): Promise<void> {
      await waitFor(() => expect(document.activeElement).toBe(within(row(side, path)).getByRole('textbox')))
      await user.keyboard(keys)
    },
    async stepTo(next: number): Promise<void> {
      await chooseVersion(user, next)
      version = next
    },
    /** Waits until the bytes decode without a problem, and have these values below `prefix`. */
    expectValues: (prefix: string, values: Values): Promise<void> =>
      waitFor(() => {
        const decoded = layout()
        const found = Object.keys(values).map((path) => [path, readValue(decoded, prefix + path)] as const)
        const problems = decoded.problems.filter(({ severity }) => severity !== 'info').map(({ code }) => code)
        expect({ values: Object.fromEntries(found), problems }).toEqual({ values, problems: [] })
      }),
  }
}
