/** The versions of Node that the CLI and the build need. This file must itself run on older ones. */
// @ts-check

/** As `engines` in package.json. */
export const NODE_NEEDED = `needs Node.js 20.19+, 22.13+ or 24+, and this is ${process.versions.node}.`

export function isSupportedNode(version = process.versions.node) {
  const [major = 0, minor = 0] = version.split('.').map(Number)
  if (major === 20) return minor >= 19
  if (major === 22) return minor >= 13
  return major >= 24
}

/** Tested by feature, because the codec also runs on versions that are not supported, such as 22.9. */
export const canRunCodec = () => typeof Array.prototype.toSorted === 'function'
