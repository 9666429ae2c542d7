/** `check --open`: serves the site with the exchanges of the failures and warnings. */
import { type CheckReport, hexEncode, type ServedDeviation } from '../../codec/index.ts'
import type { Io } from '../process/io.ts'
import { newSecret, openPage } from '../server/page-server.ts'
import { listFailures } from './check-report.ts'

/** `npm start`, the tap and `serve` have the three before it. */
const DEFAULT_PORT = 4183

export function warnOfRecords(subject: string, owner: CheckReport['owner'], io: Io): void {
  if (owner !== 'own')
    io.note(`${subject} ${owner === 'others' ? 'has' : 'may have'} records that this check did not write.`)
}

/** Resolves when the user stops it. Logins are no part of a check's exchanges, and their secrets are masked. */
export async function showFailures(report: CheckReport, stopped: Promise<void>, io: Io): Promise<void> {
  const shown = listFailures(report).flatMap(({ id, deviations }) =>
    deviations.flatMap(({ exchange, ...texts }) => (exchange ? { id, texts, ...exchange } : [])),
  )
  if (shown.length === 0) {
    io.note('There is no failed exchange to open.')
    return
  }
  const owners = shown.map(({ owner }) => owner)
  warnOfRecords('The page', (['others', 'unknown'] as const).find((one) => owners.includes(one)) ?? 'own', io)
  const served = shown.map(({ id, texts, request: { bytes, apiKey, version }, response }): ServedDeviation => ({
    id,
    ...texts,
    apiKey,
    version,
    request: hexEncode(bytes),
    response: response && hexEncode(response),
  }))
  const page = await openPage(io, {
    port: undefined,
    defaultPort: DEFAULT_PORT,
    opensBrowser: true,
    secret: newSecret(),
    query: 'serve=check',
    routes: {
      'GET /live/check': (response) =>
        void response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(served)),
    },
  })
  io.note('Press Ctrl+C to stop.')
  await stopped
  await page.close()
}
