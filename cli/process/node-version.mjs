/** Stops the CLI and the build on a Node that is too old. It is JavaScript, because it must itself run there. */
// @ts-check

/** As `engines` in package.json. */
const MIN_VERSION = 26

export function exitOnOlderNode() {
  const { node } = process.versions
  if (Number.parseInt(node) >= MIN_VERSION) return
  console.error(`Wirescope needs Node.js ${MIN_VERSION} or newer, and this is ${node}.`)
  process.exit(1)
}
