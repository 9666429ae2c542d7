import { expect, it } from 'vitest'
import packageJson from '../../package.json' with { type: 'json' }
import { isSupportedNode, NODE_NEEDED } from './node-version.mjs'

it('names and supports the versions of package.json', () => {
  const versions = packageJson.engines.node.match(/[\d.]+/g)!.map((version) => version.replace(/\.0$/, ''))
  expect(NODE_NEEDED.match(/[\d.]+(?=\+)/g)).toEqual(versions)
  const unsupported = ['18.20.8', '20.18.3', '21.7.3', '22.12.0', '23.11.0']
  expect([...versions, ...unsupported, '26.0.0'].filter((version) => !isSupportedNode(version))).toEqual(unsupported)
})
