/** What a link opens: an example, bytes in the URL, or the reason why it cannot. */
import { screen, waitFor } from '@testing-library/react'
import { describe, expect, test } from 'vitest'
import { expectHex, expectText, find, findAll, hex, renderApp, row, textOf } from '../testing/render-app.tsx'

const expectAlert = (pattern: RegExp) =>
  waitFor(() => expect(findAll('[role=alert]').filter((alert) => pattern.test(textOf(alert)))).toHaveLength(1))

test('the examples on the front page open with values', async () => {
  const user = await renderApp('')
  await user.click(await screen.findByRole('link', { name: /^Produce v9/ }))
  await expectText(() => row('request', 'body.TopicData[0].Name'), '"orders"')
})

describe('a link to the editor', () => {
  test.each([
    ['that was truncated', '#1.q1YqUbJSMjAw'],
    ['of an unknown format', '#9.abc'],
    ['that is not base64', '#1.***'],
  ])('%s says so and shows the smallest instance', async (_, fragment) => {
    await renderApp(`api/OffsetDelete/?v=0${fragment}`)
    await expectAlert(/link/i)
    await expectHex('request', '0000001a 002f 0000 00000000 0000 0000 00000001 0000 00000001 00000000')
  })

  test('with a version that does not exist says so and shows the smallest instance', async () => {
    await renderApp('api/Fetch/')
    const smallest = hex('request')
    await renderApp('api/Fetch/?v=99')
    await expectAlert(/99/)
    await expectHex('request', smallest)
  })
})

describe('bytes in a URL', () => {
  test.each([
    '?paste#hex=0000001200120000000000070008%2064656d6f2d617070',
    '?paste#base64=AAAAEgASAAAAAAAHAAhkZW1vLWFwcA==',
    '?paste#base64=AAAAEgASAAAAAAAHAAhkZW1vLWFwcA',
    '?paste#HEX=0000001200120000000000070008%2064656d6f2d617070',
    '?paste#base64url=AAAAEgASAAAAAAAHAAhkZW1vLWFwcA',
    '?paste#bytes=0000001200120000000000070008%2064656d6f2d617070',
    '?paste&hex=000000120012000000000007000864656d6f2d617070',
    '#hex=000000120012000000000007000864656d6f2d617070',
  ])('are opened: %s', async (url) => {
    await renderApp(url)
    await expectText(() => find('[role=grid][aria-label="Bytes of ApiVersions v0 request"]'), 'mo-app')
  })

  test('that are damaged are reported with their fault', async () => {
    await renderApp('?paste#hex=0000001200120')
    await expectText(() => find('#paste-found'), 'odd number of hex digits')
    await renderApp('?paste#hexa=00')
    await expectText(() => find('main'), 'Nothing here looks like bytes')
  })
})
