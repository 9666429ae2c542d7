/** Opens an address in the browser, with the system's own command. */
import { node } from './node-modules.ts'

/** Programs and their arguments before the address. Without a shell, so nothing in an address can be a command. */
const OPENERS: Partial<Record<NodeJS.Platform, readonly string[]>> = {
  darwin: ['open'],
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
}

/** Resolves to whether the command was started. */
export function openAddress(address: string): Promise<boolean> {
  const [program, ...args] = OPENERS[process.platform] ?? ['xdg-open']
  return new Promise((resolve) => {
    const opener = node.childProcess.spawn(program!, [...args, address], { detached: true, stdio: 'ignore' })
    opener.on('error', () => resolve(false)).on('spawn', () => resolve(true))
    opener.unref()
  })
}
