/** `npm run releases:import` reads each release's API versions from its kafka-clients jar. It needs Java and Maven Central. */
// @ts-check
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { delimiter } from 'node:path'

const MAVEN = 'https://repo.maven.apache.org/maven2'
const CLIENTS = 'org/apache/kafka/kafka-clients'
const CACHE = '.cache/releases'
const OUTPUT = 'codec/catalog/release-data.ts'
/** What the ApiKeys class of some releases needs in order to load. */
const LIBRARIES = {
  'org/slf4j/slf4j-api': '1.7.36',
  'com/fasterxml/jackson/core/jackson-core': '2.17.2',
  'com/fasterxml/jackson/core/jackson-databind': '2.17.2',
}
/** The first with ApiVersions (KIP-35). */
const FIRST_RELEASE = '0.10.0.0'

/** @param {string} path */
async function download(path) {
  const response = await fetch(`${MAVEN}/${path}`)
  if (!response.ok) throw new Error(`${path}: HTTP ${response.status}`)
  return Buffer.from(await response.arrayBuffer())
}

/**
 * @param {string} artifact
 * @param {string} version
 */
async function fetchJar(artifact, version) {
  const name = `${artifact.split('/').at(-1)}-${version}.jar`
  if (!existsSync(`${CACHE}/${name}`))
    writeFileSync(`${CACHE}/${name}`, await download(`${artifact}/${version}/${name}`))
  return `${CACHE}/${name}`
}

/**
 * @param {string[]} releases
 * @returns {Promise<[release: string, rangesByKey: string[]][]>}
 */
async function readRanges(releases) {
  const libraries = await Promise.all(Object.entries(LIBRARIES).map(([name, version]) => fetchJar(name, version)))
  const jars = []
  for (const release of releases) jars.push(await fetchJar(CLIENTS, release))
  const output = execFileSync('java', ['-cp', libraries.join(delimiter), 'scripts/releases/ApiRanges.java', ...jars], {
    encoding: 'utf8',
    stdio: 'pipe',
  })
  const lines = output.split(/\r?\n/).map((line) => line.split(' '))
  return releases.map((release) => {
    /** @type {string[]} */
    const ranges = []
    for (const [jar, key, oldest, stable, latest] of lines)
      if (jar === `kafka-clients-${release}.jar`)
        ranges[Number(key)] = `[${oldest}, ${stable}${latest === stable ? '' : `, ${latest}`}]`
    return [release, ranges]
  })
}

mkdirSync(CACHE, { recursive: true })
const published = [
  ...(String(await download(`${CLIENTS}/maven-metadata.xml`)).match(/(?<=<version>)[\d.]+(?=<)/g) ?? []),
]
published.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
const releases = published.slice(published.indexOf(FIRST_RELEASE))
const minors = [...new Set(releases.map((release) => release.replace(/\d+$/, '')))].map((minor) =>
  releases.filter((release) => release.startsWith(minor)),
)
// Patches rarely change a range, so those between a minor release's first and last are read only if the two differ.
const read = new Map(await readRanges(minors.flatMap((patches) => [...patches.slice(0, 1), ...patches.slice(-1)])))
const changing = minors.filter(
  (patches) => String(read.get(patches[0] ?? '')) !== String(read.get(patches.at(-1) ?? '')),
)
for (const [release, ranges] of await readRanges(changing.flatMap((patches) => patches.slice(1, -1))))
  read.set(release, ranges)

/** @type {string[]} */
let previous = []
const entries = releases.map((release) => {
  const ranges = read.get(release) ?? previous
  const keys = new Set([...previous.keys(), ...ranges.keys()])
  const changes = [...keys]
    .filter((key) => ranges[key] !== previous[key])
    .map((key) => `${key}: ${ranges[key] ?? '[0, -1]'}`)
  previous = ranges
  return `  '${release}': {${changes.join(', ')}},`
})
const source = `/** Written by scripts/releases/import.mjs from the kafka-clients jars. Do not edit. */

/** No version is stable if max is below min. */
export type VersionBounds = readonly [min: number, max: number, unstable?: number]

/** For each release, the API keys whose versions differ from the release before. */
// prettier-ignore
export const RELEASE_CHANGES: Readonly<Record<string, Readonly<Record<number, VersionBounds>>>> = {
${entries.join('\n')}
}
`
writeFileSync(OUTPUT, source)
console.log(`${OUTPUT}: ${releases.length} releases, from ${read.size} jars`)
