/** Drops a real folder on a page in Chromium. A DataTransfer made by a script cannot hold one. */
// @ts-check

/** @param {import('@playwright/test').Page} page @param {string} folder */
export async function dropFolder(page, folder) {
  const session = await page.context().newCDPSession(page)
  const data = { items: [], files: [folder], dragOperationsMask: 1 }
  for (const type of /** @type {const} */ (['dragEnter', 'dragOver', 'drop']))
    await session.send('Input.dispatchDragEvent', { type, x: 300, y: 400, data })
}
