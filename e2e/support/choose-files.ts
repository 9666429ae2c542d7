/** Chooses files without the browser's dialog. */
import { expect, type Locator } from '@playwright/test'

/**
 * A user reaches the hidden field only through its button, which waits for hydration. A test can come earlier, so this
 * repeats the choice until the page takes it, which empties the field.
 */
export async function chooseFiles(field: Locator, files: Parameters<Locator['setInputFiles']>[0]): Promise<void> {
  await expect(async () => {
    // The files can replace the page that has the field.
    const input = await field.elementHandle()
    await input.evaluate((element: HTMLInputElement) => void (element.value = ''))
    await input.setInputFiles(files)
    expect(await input.evaluate((element: HTMLInputElement) => element.value)).toBe('')
  }).toPass()
}
