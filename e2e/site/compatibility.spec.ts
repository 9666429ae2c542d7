/** URLs, browser storage and saved files of earlier releases still open. See e2e/package/compat/README.md. */
import { readFileSync } from 'node:fs'
import { expect, type Page } from '@playwright/test'
import { CLI_RELEASES, type Names, readFixture, readJson, RELEASES } from '../package/compat/fixtures.ts'
import { drop, exchanges, frame, selected, showExchanges, startDrop } from '../support/conversation.ts'
import { box, expectBytes, items, paste, pastedGrid, reading, verdict } from '../support/paste.ts'
import { openStored } from '../support/released-database.ts'
import { freshTest, test } from '../support/shared-tab.ts'
import { expectStored } from '../support/stored-documents.ts'
import { chooseVersion, expectHex, expectValue, hex, openApi, row, showSide } from '../support/editor.ts'
import { decodeFrame, pinVersion, valueOf } from '#sources'

interface SiteFixture extends Record<'link' | 'nestedLink' | 'request' | 'response', string> {
  readonly localStorage: Readonly<Record<string, string>>
}

/** As a restored tab does: the URL says where in the document to go, and the tab's history which document it is. */
async function reloadAt(page: Page, url: string): Promise<void> {
  await page.evaluate((href) => history.replaceState(history.state, '', href), url)
  await page.reload()
}

async function expectPingCapture(page: Page): Promise<void> {
  await showExchanges(page)
  await expect(exchanges(page)).toHaveCount(7)
  await exchanges(page).last().click()
  await showSide(page, 'response')
  await expect(frame(page, 'Response')).toContainText('"ping"')
}

for (const release of CLI_RELEASES)
  test(`every page of ${release} is still at its URL`, async ({ request }) => {
    for (const path of (readJson(release, 'names.json') as Names).pages)
      expect((await request.get(path)).status(), path).toBe(200)
  })

for (const release of RELEASES)
  test.describe(release, () => {
    const site = readJson(release, 'site.json') as SiteFixture

    test('a link restores both edited frames and the selection', async ({ page }) => {
      await page.goto(site.link)
      await expectHex(page, 'response', site.response)
      await expect(row(page, 'response', 'body.ThrottleTimeMs')).toHaveAttribute('aria-selected', 'true')
      await showSide(page, 'request')
      await expectHex(page, 'request', site.request)
    })

    test('a link restores a decompressed batch and the format chosen inside it', async ({ page }) => {
      await page.goto(site.nestedLink)
      await expectValue(page, 'request', 'body.TimeoutMs', '500')
      await expect(page.locator('[data-path$="records[0].value.value"]')).toHaveAccessibleName(/int32 12345678/)
    })

    test('localStorage restores the theme and the API list', async ({ page }) => {
      await page.goto('robots.txt')
      await page.evaluate((items) => void Object.assign(localStorage, items), site.localStorage)
      await openApi(page, 'Heartbeat')
      await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
      await expect(page.getByRole('navigation', { name: 'All APIs' })).toBeHidden()
      await page.getByRole('button', { name: 'APIs' }).click()
      const list = page.getByRole('dialog')
      await expect(list.getByRole('button', { name: /^Producing/ })).toHaveAttribute('aria-expanded', 'false')
      await expect(list.getByRole('button', { name: /^Transactions/ })).toHaveAttribute('aria-expanded', 'true')
    })
  })

test.describe('since fea7e06', () => {
  const site = readJson('0.1.0-fea7e06', 'site.json') as SiteFixture &
    Record<'embed' | 'pasteLink' | 'pasteEmbed' | 'captureLink', string>

  for (const [encoding, link, bytes] of [
    ['hex', site.pasteLink, '00000014 0003 0001 00000007 0006 636c69656e74 00000000'],
    ['base64', '?paste#base64=AAAAEAASAAAAAAABAAZteS1hcHA=', '00000010 0012 0000 00000001 0006 6d792d617070'],
  ] as const)
    test(`a #${encoding}= link opens its bytes`, async ({ page }) => {
      await page.goto(link)
      await expectBytes(pastedGrid(page, /request/), bytes)
    })

  test('embeds show their field or frame, without the rest of the site', async ({ page }) => {
    for (const [link, content] of [
      [site.embed, /ThrottleTimeMs.*250/s],
      [site.pasteEmbed, /"client".*Topics/s],
      [site.pasteLink.replace('?paste', '?embed'), /"client".*Topics/s],
    ] as const) {
      await page.goto(link)
      await expect(page.getByRole('main')).toContainText(content)
      await expect(page.getByRole('banner')).toHaveCount(0)
    }
  })

  test('a link to a sample capture restores filter and selection', async ({ page }) => {
    await page.goto(site.captureLink)
    await expect(page.getByRole('searchbox', { name: 'Filter exchanges' })).toHaveValue('SyncGroup')
    await expect(selected(page)).toContainText('SyncGroup')
    await expect(exchanges(page).nth(1)).toHaveAttribute('aria-selected', 'true')
  })

  freshTest('a stored exchange opens with both edited frames', async ({ page }) => {
    await openStored(page, /^Heartbeat v3/)
    await expectHex(page, 'request', site.request)
    await page.getByRole('tab', { name: 'Response' }).click()
    await expectHex(page, 'response', site.response)
  })

  freshTest('a stored paste opens with its edited frame and its untouched one', async ({ page }) => {
    await openStored(page, /^Pasted bytes/)
    await expectBytes(pastedGrid(page, /Metadata/), '00000015 0003 0001 00000007 0007 636c69656e7473 00000000')
    await items(page).getByText('ApiVersions').click()
    await expectBytes(pastedGrid(page, /ApiVersions/), '0000000f 0012 0000 00000001 0005 68656c6c6f')
  })

  freshTest('a stored capture opens with all its exchanges', async ({ page }) => {
    await openStored(page, /^ping\.pcap/)
    await expectPingCapture(page)
  })

  test('a saved pcapng file opens with all its exchanges', async ({ page }) => {
    await page.goto('')
    await drop(page, 'frames.pcapng', readFixture('0.1.0-fea7e06', 'frames.pcapng'))
    await expectPingCapture(page)
  })

  for (const name of ['frames.jsonl', 'page.jsonl'])
    test(`${name} opens with all its frames`, async ({ page }) => {
      await page.goto('')
      await box(page).fill(readFixture('0.1.0-fea7e06', name).toString())
      const frames = page.getByRole('listbox', { name: 'Exchanges' }).getByRole('option')
      await expect(page.getByText(/From 14 lines of .*JSON Lines/)).toBeVisible()
      await page.getByRole('tab', { name: 'Exchanges 7' }).click()
      await expect(frames.first()).toHaveAttribute('aria-setsize', '7')
      await page.getByRole('listbox', { name: 'Exchanges' }).press('End')
      await expect(page.getByRole('main')).toContainText('"ping"')
    })
})

test.describe('0.3.0-267ac80', () => {
  const site = readJson('0.3.0-267ac80', 'site.json') as Pick<SiteFixture, 'localStorage'> &
    Record<'schemaLink' | 'compareLink', string>

  test('links restore a schema and a comparison', async ({ page }) => {
    await page.goto(site.schemaLink)
    await expect(page.getByRole('treeitem', { name: /^shop\b.*"north"/ })).toBeVisible()
    await page.goto(site.compareLink)
    await expect(page.locator('.aligned-row[data-kind]').last()).toContainText('GroupInstanceId')
  })

  test('stored schemas and splitters apply', async ({ page }) => {
    await page.goto('robots.txt')
    await page.evaluate((items) => void Object.assign(localStorage, items), site.localStorage)
    await page.goto(site.schemaLink.replace(/&schemas=.*/, ''))
    await expect(page.getByRole('treeitem', { name: /^shop\b.*"north"/ })).toBeVisible()
    await openApi(page, 'Heartbeat', '?tab=both')
    await expect(page.getByRole('separator', { name: 'Request width' })).toHaveAttribute('aria-valuenow', '42')
  })
})

test.describe('0.4.0-34350ba6', () => {
  const site = readJson('0.4.0-34350ba6', 'site.json') as Record<'localStorage' | 'sessionStorage', object> & {
    fieldEmbed: string
  }

  test('an embed shows and explains its field', async ({ page }) => {
    await page.goto(site.fieldEmbed)
    await expect(page.getByRole('region', { name: 'About this field' })).toContainText('body.Acks')
  })

  freshTest('stored settings apply, and a tab keeps its broker', async ({ page }) => {
    await page.goto('robots.txt')
    await page.evaluate((stored) => {
      Object.assign(localStorage, stored.localStorage)
      Object.assign(sessionStorage, stored.sessionStorage)
    }, site)
    await openApi(page, 'Heartbeat', '?tab=both')
    await expect(page.getByRole('separator', { name: 'Request width' })).toHaveAttribute('aria-valuenow', '42')
    await expect(
      page
        .getByRole('navigation', { name: 'All APIs' })
        .getByRole('link', { name: /Produce/ })
        .first(),
    ).toBeVisible()
    await expect(page.getByRole('region', { name: 'Broker' })).toBeVisible()
  })
})

test.describe('0.4.0-bd29b11f', () => {
  const site = readJson('0.4.0-bd29b11f', 'site.json') as { localStorage: object; anchors: Record<string, string[]> }

  test('the steps of stories and the parts of the API reference keep their anchors', async ({ request }) => {
    for (const [path, anchors] of Object.entries(site.anchors)) {
      const html = await (await request.get(path)).text()
      expect(anchors.length, path).toBeGreaterThan(1)
      expect(
        anchors.filter((id) => !html.includes(` id="${id}"`)),
        path,
      ).toEqual([])
    }
  })

  freshTest('stored views, ticks and answers apply', async ({ page }) => {
    await page.goto('robots.txt')
    await page.evaluate((items) => void Object.assign(localStorage, items), site.localStorage)
    await page.goto('exercises/integer/')
    await expect(page.getByLabel(/in hex/)).toHaveValue('00 00 03 e8')
    await expect(
      page.getByRole('link', { name: /Write an integer/ }).getByRole('img', { name: 'solved' }),
    ).toBeVisible()
    await page.goto(pinVersion('api/Produce/?values=example'))
    await expect(page.getByRole('tab', { name: 'Both', selected: true })).toBeVisible()
    await page.getByRole('button', { name: 'More actions' }).first().click()
    await expect(page.getByRole('menuitemcheckbox', { name: 'Every field' })).toBeChecked()
    await expect(page.getByRole('menuitemcheckbox', { name: 'Arrays as tables' })).not.toBeChecked()
  })
})

freshTest('the progress of 1.0.0 applies, and its URL of a finding opens that step', async ({ page }) => {
  const site = readJson('1.0.0', 'site.json') as { localStorage: object; finding: string }
  await page.goto('robots.txt')
  await page.evaluate((items) => void Object.assign(localStorage, items), site.localStorage)
  await page.goto('learn/')
  await expect(page.getByRole('link', { name: 'Continue' })).toHaveAttribute('href', /learn\/lag\/#lag$/)
  await page.goto(site.finding)
  await expect(page.getByRole('navigation', { name: 'Steps' })).toContainText('Step 3 of')
})

test.describe('1.0.0', () => {
  const site = readJson('1.0.0', 'site.json') as Record<'paste' | 'pasteFinding' | 'batch', string> & {
    sessionStorage: object
  }

  freshTest('a stored paste opens with its whole text, and decodes its selection', async ({ page }) => {
    await openStored(page, /^Pasted bytes/, '1.0.0')
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('OffsetDelete request v0')
    await expect(reading(page)).toHaveText('30 bytes, from your selection')
    await expect(box(page)).toHaveValue(/^00000012 .*\nthen 0000001a .* 00000000$/)
  })

  freshTest('the URL of a paste’s finding opens it', async ({ page }) => {
    await paste(page, site.paste)
    await expectStored(page, [/^Pasted bytes/])
    await reloadAt(page, site.pasteFinding)
    await expect(page.getByRole('navigation', { name: 'Steps' })).toContainText('Step 1 of')
    await expect(page.getByRole('main')).toContainText('GROUP_AUTHORIZATION_FAILED')
  })

  freshTest('the URL of a batch selects it', async ({ page }) => {
    const name = 'paid-0/00000000000000000000.log'
    await page.goto('')
    await startDrop(page, name, readFileSync(`codec/testdata/files/${name}`))
    await expectStored(page, [/paid-0|\.log/])
    await reloadAt(page, site.batch)
    await expect(page.getByRole('listbox', { name: 'Batches' }).getByRole('option', { selected: true })).toContainText(
      '"oops"',
    )
  })

  freshTest('the names that were given to topic ids apply', async ({ page }) => {
    await page.goto('')
    await page.evaluate((items) => void Object.assign(sessionStorage, items), site.sessionStorage)
    await drop(page, 'topic-id.pcapng', readFixture('1.0.0', 'topic-id.pcapng'))
    await expect(exchanges(page).first()).toContainText('parcels')
  })
})

test.describe('1.1.0', () => {
  freshTest('a stored paste opens at its selected field', async ({ page }) => {
    await openStored(page, /^Pasted bytes/, '1.1.0')
    await expect(page.getByRole('tree').locator('[data-path="header.clientId"]')).toHaveAttribute(
      'aria-selected',
      'true',
    )
  })

  freshTest('the embed of a story opens at its step', async ({ page }) => {
    await page.goto('learn/crash/?embed#elected')
    await expect(page.getByRole('link', { name: 'Open in Wirescope' })).toHaveAttribute('href', 'learn/crash/#elected')
  })
})

test.describe('1.1.0-2d83edda', () => {
  const site = readJson('1.1.0-2d83edda', 'site.json') as Record<
    'pairLink' | 'editedEmbedLink' | 'editedEmbedLinkWithoutSize',
    string
  >

  test('the link of a pasted pair opens both frames', async ({ page }) => {
    await page.goto(site.pairLink)
    await expectBytes(pastedGrid(page, /request/), '0000000f 0012 0000 00000002 0005 68656c6c6f')
    await expectBytes(pastedGrid(page, /response/), '00000010 00000002 0000 00000001 0012 0000 0004')
  })

  test('the links of edited embeds open the edit', async ({ page }) => {
    await page.goto(site.editedEmbedLink)
    await expectHex(page, 'request', '0000000e0012000000000002000473686f70')
    await page.goto(site.editedEmbedLinkWithoutSize)
    await expectBytes(pastedGrid(page, /request/), '0012 0000 00000002 0004 73686f70')
  })

  freshTest('a stored paste opens at its edit, however many frames are found in it today', async ({ page }) => {
    await openStored(page, /^Pasted bytes/, '1.1.0-2d83edda')
    await expectBytes(pastedGrid(page, /Metadata/), '00000012 0003 0001 00000007 0004 73686f70 00000000')
    await expect(page.locator('.tree [data-path="header.clientId"]')).toHaveAttribute('aria-selected', 'true')
  })
})

test.describe('1.2.0', () => {
  const site = readJson('1.2.0', 'site.json') as Record<'readingLink' | 'schemaLink', string>

  test('the link of a paste has its chosen API and its selected field', async ({ page }) => {
    await page.goto(site.readingLink)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Heartbeat response v4')
    await expect(page.locator('.tree [data-path="body.ThrottleTimeMs"]')).toHaveAttribute('aria-selected', 'true')
  })

  test('a link opens the Schema view', async ({ page }) => {
    await page.goto(site.schemaLink)
    await expect(page.getByText('HeartbeatRequest.json')).toBeVisible()
  })
})

freshTest('a stored edit of 1.3.0 has the value that its version step set aside', async ({ page }) => {
  await openStored(page, /^Heartbeat v2/, '1.3.0')
  await expect(page.getByRole('button', { name: /^Version: / })).toContainText('v2')
  await page.getByRole('button', { name: /^Next version/ }).click()
  await expectValue(page, 'request', 'body.GroupInstanceId', 'static-7')
})

freshTest('stored version steps of 1.7.0 give each value back to its own partition', async ({ page }) => {
  await openStored(page, /^Fetch v4/, '1.7.0')
  await expectValue(page, 'request', 'body.MaxWaitMs', '750')
  await chooseVersion(page, 11)
  expect(valueOf(decodeFrame(Buffer.from(await hex(page, 'request'), 'hex')))).toMatchObject({
    body: {
      maxWaitMs: 750,
      rackId: 'east',
      topics: [{ partitions: [{ partition: 1, currentLeaderEpoch: 222, fetchOffset: 4242n }] }],
    },
  })
})

test('a tab of 1.3.0 knows for which paste its schema was added', async ({ page }) => {
  const site = readJson('1.3.0', 'site.json') as Record<'localStorage' | 'sessionStorage', object> & { text: string }
  await page.goto('robots.txt')
  await page.evaluate((stored) => void Object.assign(localStorage, stored), site.localStorage)
  await paste(page, site.text)
  await expect(page.getByRole('group', { name: 'Missing schema' })).toContainText('None of your schemas fits')
  await expectStored(page, [/^Pasted bytes/])
  await page.evaluate((stored) => void Object.assign(sessionStorage, stored), site.sessionStorage)
  await page.reload()
  await expect(verdict(page)).toContainText('does not fit its schema')
})

test.describe('1.4.0', () => {
  const site = readJson('1.4.0', 'site.json') as Record<'localStorage' | 'sessionStorage', object> & {
    olderEntry: { url: string; state: object }
  }

  freshTest('a stored edit wins over an older history entry of its document', async ({ page }) => {
    await openStored(page, /^Heartbeat v3/, '1.4.0')
    await expectValue(page, 'request', 'body.GroupId', 'second')
    await page.goto('robots.txt')
    await page.evaluate((stored) => {
      sessionStorage.clear()
      Object.assign(sessionStorage, stored.sessionStorage)
      history.replaceState(stored.olderEntry.state, '', stored.olderEntry.url)
    }, site)
    await page.reload()
    await expectValue(page, 'request', 'body.GroupId', 'second')
  })

  freshTest('the stored choice of the text column applies', async ({ page }) => {
    await page.goto('robots.txt')
    await page.evaluate((items) => void Object.assign(localStorage, items), site.localStorage)
    await openApi(page, 'Produce')
    await expect(page.locator('.ascii').first()).toBeVisible()
  })
})

test.describe('1.5.0', () => {
  type Entry = Readonly<{ url: string; state: object }>
  const site = readJson('1.5.0', 'site.json') as Record<'editorEntry' | 'compareEntry', Entry> & { text: string }
  const topicId = 'body.Topics[0].TopicId'

  async function openEntry(page: Page, entry: Entry): Promise<void> {
    await page.goto('robots.txt')
    await page.evaluate(({ state, url }) => history.replaceState(state, '', url), entry)
    await page.reload()
  }

  freshTest('a paste that is stored as a string opens with its text and its edit', async ({ page }) => {
    await openStored(page, /^Pasted bytes/, '1.5.0')
    await expect(page.getByRole('treeitem', { name: /^MaxWaitMs\b.*250/, selected: true })).toBeVisible()
    // Plain hex shows the edit too.
    await expect(box(page)).toHaveValue(site.text.replace('ffffffff00000000', 'ffffffff000000fa'))
  })

  freshTest('a stored edit has its topic names', async ({ page }) => {
    await openStored(page, /^Fetch v13/, '1.5.0')
    await expectValue(page, 'request', 'body.MaxWaitMs', '750')
    await expect(row(page, 'request', topicId)).toContainText('parcels')
  })

  freshTest('a history entry of the editor has its topic names', async ({ page }) => {
    await openEntry(page, site.editorEntry)
    await expect(row(page, 'request', topicId)).toContainText('parcels')
  })

  freshTest('a history entry of Compare has its topic names', async ({ page }) => {
    await openEntry(page, site.compareEntry)
    await page.getByRole('button', { name: 'All fields' }).click()
    await expect(page.locator('.aligned-name').first()).toHaveText('parcels')
  })
})
