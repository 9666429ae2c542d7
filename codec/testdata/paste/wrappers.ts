/** Wraps a program's output as logs, terminals and chats do. For tests only. */

/** Never goes back, because logged messages are sorted by their time. */
const secondOf = (line: number): string => String(Math.min(line, 59)).padStart(2, '0')

const before =
  (prefix: (second: string, index: number) => string) =>
  (text: string): string =>
    text
      .split('\n')
      .map((line, i) => prefix(secondOf(i), i) + line)
      .join('\n')

export const WRAPPERS: Record<string, (text: string) => string> = {
  'docker compose': before(() => 'consumer-1  | '),
  'docker compose with colours and times': before(
    (s) => `\u001b[36mapp_1    |\u001b[0m 2026-03-02T10:15:${s}.123456789Z `,
  ),
  'kubectl --timestamps': before((s) => `2026-03-02T10:15:${s}.123456789Z `),
  'kubectl --prefix': before(() => '[pod/orders-7d4b9c8f6d-x2x9z/app] '),
  'the log of a node': before((s) => `2026-03-02T10:15:${s}.123456789+01:00 stdout F `),
  journalctl: before((s) => `Mar 02 10:15:${s} host-1 app[2114]: `),
  "Go's logger": before((s) => `2024/12/12 11:59:${s} `),
  Logback: before((s) => `10:15:${s}.120 [main] DEBUG com.example.Wire - `),
  Spring: before((s) => `2026-03-02T10:15:${s}.120Z  INFO 4711 --- [  main] c.e.Listener      : `),
  "Python's logging": before((s) => `2026-03-02 10:15:${s},120 - wire - DEBUG - `),
  klog: before((s) => `I0302 10:15:${s}.123456       1 wire.go:42] `),
  'GitHub Actions': before((s) => `test\tRun tests\t2026-03-02T10:15:${s}.1234567Z `),
  'a quoted reply': before(() => '> '),
  'an indented block': (text) => `This is what it prints:\n\n${before(() => '    ')(text)}`,
  'a Markdown fence': (text) => `\`\`\`text\n${text}\n\`\`\``,
  "Slack's fence": (text) => `\`\`\`${text}\`\`\``,
  'a terminal': (text) => `ann@box:~/kafka$ ./show metadata-request \\\n  --from 9092\n${text}\n^C\nann@box:~/kafka$ `,
  'a stopped consumer': (text) =>
    `$ kafka-console-consumer.sh --topic orders\n${text}\n^CProcessed a total of 2 messages`,
}

const eachLine =
  (write: (line: string, second: string) => string) =>
  (text: string): string =>
    text
      .split('\n')
      .map((line, i) => write(line, secondOf(i)))
      .join('\n')

/** Wrappers that only logs have. */
export const LOG_WRAPPERS: Record<string, (text: string) => string> = {
  "Docker's JSON": eachLine((line, s) =>
    JSON.stringify({ log: `${line}\n`, stream: 'stdout', time: `2026-03-02T10:15:${s}.1Z` }),
  ),
  'a JSON layout': eachLine((message, s) => JSON.stringify({ ts: 1772446510.5 + Number(s), level: 'DEBUG', message })),
  logfmt: eachLine((line, s) => `time=2026-03-02T10:15:${s}.100Z level=DEBUG msg=${JSON.stringify(line)}`),
  grep: before(() => 'logs/till.log:'),
  'grep -Hn': before((_, i) => `logs/till.log:${95 + i}:`),
  'grep -H with context': before((_, i) => (i === 0 ? 'till.log.1:' : 'till.log.1-')),
  'grep -Hn with context': before((_, i) => (i === 0 ? 'till.log:8:' : `till.log-${8 + i}-`)),
  'grep -n with context': (text) => `7:10:15:00.120 INFO Started\n${before((_, i) => `${8 + i}-`)(text)}`,
  'a service with a name of hex digits': before(() => 'db  | '),
  Jira: (text) => `{noformat}\n${text}\n{noformat}`,
}