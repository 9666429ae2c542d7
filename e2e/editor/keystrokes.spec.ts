/** Text that is typed key by key arrives whole, in each kind of editor and nested format. */
import { readFileSync } from 'node:fs'
import { expect, type Page } from '@playwright/test'
import { dropSchema, openExample } from '../support/built-frame.ts'
import { type Side } from '../support/editor.ts'
import { test } from '../support/shared-tab.ts'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const RECORD = `${BATCH}.records[0]`
/** It has the page's shortcuts, and the separators of SASL messages. */
const TEXT = 'a,b.c=d/e?[f]+*'
/** A comma would end a SCRAM attribute, so its editor refuses one. */
const SCRAM_TEXT = TEXT.replace(',', '')

type Frame = Awaited<ReturnType<typeof openExample>>

interface Case {
  readonly api: readonly [name: string, version: number, side?: Side]
  readonly prepare?: (frame: Frame, page: Page) => Promise<void>
  readonly path: string
  /** The default is TEXT. */
  readonly text?: string
  /** The hex that the frame must then contain. The default is that of the text. */
  readonly expected?: string
}

const showSecrets = (_: Frame, page: Page): Promise<void> => page.getByRole('button', { name: 'Show secrets' }).click()

/** The example's own password is not masked. */
const typePassword = (frame: Frame): Promise<void> => frame.type('body.AuthBytes.password', 'own')

async function showOwnSecrets(frame: Frame, page: Page): Promise<void> {
  await typePassword(frame)
  await showSecrets(frame, page)
}

const fillSasl = (label: string) => async (frame: Frame, page: Page) => {
  await showOwnSecrets(frame, page)
  await frame.menu('body.AuthBytes', 'Fill with', label)
}

const fillValue = (file: string, label: string) => async (frame: Frame, page: Page) => {
  await dropSchema(page, file, readFileSync(`codec/testdata/values/schemas/${file}`, 'utf8'))
  await frame.menu(`${RECORD}.value`, 'Fill with', label)
}

const SASL = ['SaslAuthenticate', 2] as const
const PRODUCE = ['Produce', 9] as const

const CASES: Readonly<Record<string, Case>> = {
  'a string': { api: ['JoinGroup', 9], path: 'body.GroupId' },
  'a null string': { api: PRODUCE, path: 'body.TransactionalId' },
  'a string with named values': { api: ['JoinGroup', 9], path: 'body.ProtocolType' },
  'a number': { api: PRODUCE, path: 'body.TimeoutMs', text: '-123456', expected: 'fffe1dc0' },
  'a number by name': {
    api: ['Heartbeat', 4, 'response'],
    path: 'body.ErrorCode',
    text: 'rebalance_in',
    expected: '001b',
  },
  'a date': { api: PRODUCE, path: `${RECORD}.timestampDelta`, text: '2026-03-02T09:30:01.5Z', expected: '00b81700' },
  'a UUID': {
    api: ['Fetch', 13],
    path: 'body.Topics[0].TopicId',
    text: 'ABEiM0RVZneImaq7zN3u_w',
    expected: '00112233445566778899aabbccddeeff',
  },
  'a list in a table': {
    api: ['SyncGroup', 5],
    path: 'body.Assignments[0].Assignment.AssignedPartitions[0].Partitions',
    text: '10, 11,12',
    expected: '000000030000000a0000000b0000000c',
  },
  'a key': { api: PRODUCE, path: `${RECORD}.key` },
  'a JSON value': { api: PRODUCE, path: `${RECORD}.value`, text: '{"a":[1,2],"b":"c.d"}' },
  'a subscription': { api: ['JoinGroup', 9], path: 'body.Protocols[0].Metadata.Topics[0]' },
  'user data': { api: ['JoinGroup', 9], path: 'body.Protocols[1].Metadata.UserData' },
  'the request in an Envelope': { api: ['Envelope', 0], path: 'body.RequestData.body.Topics[0].Name' },
  'a principal': { api: ['Envelope', 0], path: 'body.RequestPrincipal.Name' },
  'a PLAIN user': { api: SASL, prepare: showOwnSecrets, path: 'body.AuthBytes.authenticationId' },
  'a PLAIN password': { api: SASL, prepare: showOwnSecrets, path: 'body.AuthBytes.password' },
  'a SCRAM user': {
    api: SASL,
    prepare: fillSasl('SCRAM client-first'),
    path: 'body.AuthBytes.username',
    text: SCRAM_TEXT,
  },
  'a SCRAM nonce': {
    api: SASL,
    prepare: fillSasl('SCRAM client-final'),
    path: 'body.AuthBytes.nonce',
    text: SCRAM_TEXT,
  },
  'a bearer token': { api: SASL, prepare: fillSasl('OAUTHBEARER client-first'), path: 'body.AuthBytes.token' },
  'an Avro string': {
    api: PRODUCE,
    prepare: fillValue('order-v1.avsc', 'Avro shop.Order, schema id 1'),
    path: `${RECORD}.value.payload.email`,
  },
  'a Protobuf string': {
    api: PRODUCE,
    prepare: fillValue('money.proto', 'Protobuf shop.Money, schema id 1'),
    path: `${RECORD}.value.payload.currency.value`,
  },
  'a member of JSON': {
    api: PRODUCE,
    prepare: (frame) => frame.menu(`${RECORD}.value`, 'Read as', 'Members of a JSON document'),
    path: `${RECORD}.value.item`,
  },
  'a compressed key': {
    api: PRODUCE,
    async prepare(frame) {
      await frame.row(BATCH).getByRole('combobox').selectOption({ label: 'lz4' })
      await frame.expectValues(`${BATCH}.`, { attributes: 3 })
    },
    path: `${RECORD}.key`,
  },
}

for (const [name, { api, prepare, path, text = TEXT, expected }] of Object.entries(CASES))
  test(`every key arrives in ${name}`, async ({ page }) => {
    const frame = await openExample(page, ...api)
    await prepare?.(frame, page)
    await frame.type(path, text)
    const shown = async (): Promise<string> => (await frame.bytes()).toString('hex')
    await expect.poll(shown).toContain(expected ?? Buffer.from(text).toString('hex'))
    await expect(page.getByRole('button', { name: `Version: v${api[1]}`, exact: true })).toBeVisible()
  })

test('a switch takes its word, and no key is a shortcut there', async ({ page }) => {
  const frame = await openExample(page, 'CreateTopics', 7)
  await frame.focus('body.timeoutMs')
  await frame.typeOn('body.timeoutMs', '5\t,true,')
  await frame.expectValues('body.', { timeoutMs: 5, validateOnly: true })
})

test('keys that follow Enter on a null, or Add batch, arrive in the new value', async ({ page }) => {
  const frame = await openExample(page, ...PRODUCE)
  await frame.row('body.TransactionalId').locator('.row-name').click()
  await page.keyboard.type('\ntx,1\n')
  await frame.menu('body.TopicData[0].PartitionData[0].Records', 'Add batch')
  await page.keyboard.type('key,1\n')
  await frame.expectValues('body.', {
    TransactionalId: 'tx,1',
    'TopicData[0].PartitionData[0].Records.batch[1].records[0].key': 'key,1',
  })
})
