/** The course's last unit: kcat against the learner's broker. The page cannot see the result, so it has no Check. */
import source from '../../../examples/broker.mjs?raw'
import { ExampleProgram } from '../../features/course/example-program.tsx'
import { UnitEnd } from '../../features/course/unit-parts.tsx'
import { exerciseHref, getUnit } from '../../text/course.ts'
import { articleHref } from '../../text/reference/articles.ts'
import { CopiedLine } from '../../ui/copied-line.tsx'
import { useIsHydrated } from '../../ui/use-is-hydrated.ts'
import { buildCommands, DEFAULT_PORT } from './client-commands.ts'
import { ShareAttempt } from './share-attempt.tsx'
import { REAL_CLIENT, STAGES } from './stages.ts'
import { readPort } from './track-run.ts'

const DUTIES = [
  ['Keep connections open', ', and serve several connections at once.'],
  ['Respond in order', ' on each connection.'],
  ['Send no response', ' to a Produce request with Acks 0.'],
  ['Delay a Fetch response', ' for up to MaxWaitMs if there are no new records.'],
  [
    'List the older versions',
    ' in ApiVersions: Metadata 4, Produce 3, Fetch 4 and ListOffsets 1. Without them, kcat can fail silently.',
  ],
] as const

const SYMPTOMS = [
  ['A request gets no response', 'check the size and the correlation id.', 'broker-correlation-id'],
  ['kcat sends only Metadata', 'check the leader and its address in your Metadata response.', 'broker-metadata-v4'],
  [
    'kcat sends no Fetch',
    'check the versions that you list in ApiVersions, and your ListOffsets response.',
    'broker-list-offsets',
  ],
  ['kcat repeats the same Fetch', 'check the base offsets and the high watermark.', 'broker-offsets'],
] as const

export function RealClient() {
  const port = useIsHydrated() ? readPort() : DEFAULT_PORT
  const { brokerCommand, clientCommands, tapAddress, tapCommand } = buildCommands(port)
  return (
    <div className="real-client">
      <p className="prose">
        {`kcat is a Kafka client for the command line. Install it with your package manager; on Windows, use WSL. Start your broker on port ${port}, with no records in the topic “orders”. Then run these commands in a second terminal.`}
      </p>
      {clientCommands.map(({ name, command, verb, lines }, i) => (
        <div key={name} className="real-client-step">
          <h2>{`${i + 1}. ${name}`}</h2>
          <CopiedLine what={`The ${name.toLowerCase()} command`} text={command} />
          <span>{verb}</span>
          <p>{lines.length > 0 ? <samp translate="no">{lines.join('\n')}</samp> : 'nothing, and exits at once'}</p>
        </div>
      ))}
      <div className="real-client-advice">
        <section>
          <h2>What your broker must do</h2>
          {DUTIES.map(([duty, rest]) => (
            <p key={duty}>
              <b>{duty}</b>
              {rest}
            </p>
          ))}
        </section>
        <section>
          <h2>If a command hangs</h2>
          <p>
            <a href={articleHref('manual', 'tap')}>The tap</a> is a proxy that shows every request and response.{' '}
            <a href="manual/#install">Install Wirescope</a>, and start the tap in a third terminal:
          </p>
          <CopiedLine what="The tap command" text={tapCommand} />
          <p>
            Run kcat again with <code>-b {tapAddress}</code>. On the tap’s page, read the findings and then the last
            requests.
          </p>
          {SYMPTOMS.map(([symptom, advice, stage]) => (
            <p key={symptom}>
              <b>{symptom}:</b> {advice}{' '}
              <a href={exerciseHref(stage)}>Stage {STAGES.findIndex(({ id }) => id === stage) + 1}</a>
            </p>
          ))}
        </section>
      </div>
      <ExampleProgram name="broker.mjs" about="one solution, which passes every stage" source={source}>
        <p>
          It needs Node.js and the <a href="manual/#install">Wirescope library</a>. In a checkout, after{' '}
          <code>npm ci</code>:
        </p>
        <CopiedLine what="The broker command" text={brokerCommand} />
      </ExampleProgram>
      <ShareAttempt frames={[]} hasAnswer={false} />
      <UnitEnd unit={getUnit(REAL_CLIENT.id)} />
    </div>
  )
}
