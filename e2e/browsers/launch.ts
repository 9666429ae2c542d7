/**
 * Starts the system's Firefox or WebKitGTK, which Playwright cannot drive. Both take W3C WebDriver commands: WebKit over
 * HTTP, Firefox over its Marionette socket (Debian has no geckodriver).
 */
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect, createServer, type AddressInfo, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { vi } from 'vitest'
import { freePort } from '../support/free-port.ts'

const INSTALL = 'apt-get install --no-install-recommends firefox-esr webkit2gtk-driver xvfb'
const START_TIMEOUT_MS = 120_000

/** Marionette's name of each command, and its HTTP path. */
const COMMANDS = {
  Navigate: 'url',
  Refresh: 'refresh',
  ExecuteScript: 'execute/sync',
  PerformActions: 'actions',
  SetWindowRect: 'window/rect',
  ElementSendKeys: 'element/:id/value',
}

export type Send = (command: keyof typeof COMMANDS, parameters: Record<string, unknown>) => Promise<unknown>

/** Owns the processes and the scratch home of one browser. */
export class Launcher {
  readonly #home = mkdtempSync(join(tmpdir(), 'wirescope-browser-'))
  readonly #children: ChildProcess[] = []
  /** Drops every connection, so that the browser reaches only the loopback address. */
  readonly #proxy = createServer((socket) => socket.destroy())

  async start(name: 'Firefox' | 'WebKit'): Promise<Send> {
    await once(this.#proxy.listen(0, '127.0.0.1'), 'listening')
    const { port } = this.#proxy.address() as AddressInfo
    return name === 'Firefox' ? this.#startFirefox(port) : this.#startWebKit(port)
  }

  async close(): Promise<void> {
    for (const child of this.#children.toReversed()) {
      if (child.exitCode !== null || child.signalCode !== null) continue
      child.kill()
      await once(child, 'exit')
    }
    this.#proxy.close()
    rmSync(this.#home, { recursive: true, force: true, maxRetries: 10 })
  }

  async #spawn(program: string, args: string[], env: NodeJS.ProcessEnv = {}): Promise<ChildProcess> {
    const child = spawn(program, args, {
      env: { PATH: process.env.PATH, HOME: this.#home, LANG: 'C.UTF-8', ...env },
      stdio: ['ignore', 'pipe', 'ignore'],
    })
    await once(child, 'spawn').catch((cause: unknown) => {
      throw new Error(`Cannot start ${program}. On Debian, run: ${INSTALL}`, { cause })
    })
    this.#children.push(child)
    child.stdout.resume()
    return child
  }

  async #startFirefox(proxyPort: number): Promise<Send> {
    const port = await freePort()
    const preferences = Object.entries({
      'marionette.port': port,
      'network.captive-portal-service.enabled': false,
      'network.connectivity-service.enabled': false,
      'dom.push.connection.enabled': false,
      'network.dns.disabled': true,
      'network.trr.mode': 5,
      'network.proxy.type': 1,
      'network.proxy.http': '127.0.0.1',
      'network.proxy.http_port': proxyPort,
      'network.proxy.ssl': '127.0.0.1',
      'network.proxy.ssl_port': proxyPort,
      'network.proxy.failover_direct': false,
      'network.proxy.allow_bypass': false,
      // Scrollbars that take room are the harder case for the layout.
      'widget.gtk.overlay-scrollbars.enabled': false,
    }).map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`)
    writeFileSync(join(this.#home, 'user.js'), preferences.join(''))
    await this.#spawn('firefox-esr', ['--headless', '--marionette', '--no-remote', '--profile', this.#home])
    const socket = await connectWhenListening(port)
    const packets = readPackets(socket)
    await packets.next() // The server's hello.
    let id = 0
    const send = async (command: string, parameters: object): Promise<unknown> => {
      const json = JSON.stringify([0, ++id, `WebDriver:${command}`, parameters])
      socket.write(`${Buffer.byteLength(json)}:${json}`)
      const [, , error, result] = (await packets.next()).value as [1, number, Error | null, { value?: unknown } | null]
      if (error) throw new Error(`${command}: ${error.message}`)
      return result?.value
    }
    await send('NewSession', {})
    return send
  }

  async #startWebKit(proxyPort: number): Promise<Send> {
    const xvfb = await this.#spawn('Xvfb', ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1600x1100x24'])
    const display = String(await once(xvfb.stdout!, 'data')).trim()
    const port = await freePort()
    await this.#spawn('WebKitWebDriver', ['--host=127.0.0.1', `--port=${port}`], {
      DISPLAY: `:${display}`,
      // Without a GPU, compositing takes most of the CPU time.
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
      // Otherwise GTK starts bus daemons that outlive the browser.
      DBUS_SESSION_BUS_ADDRESS: 'disabled:',
    })
    ;(await connectWhenListening(port)).destroy()
    const post = async (path: string, body: object): Promise<unknown> => {
      const response = await fetch(`http://127.0.0.1:${port}/${path}`, { method: 'POST', body: JSON.stringify(body) })
      const { value } = (await response.json()) as { value: unknown }
      if (!response.ok) throw new Error(`${path}: ${JSON.stringify(value)}`)
      return value
    }
    const host = `127.0.0.1:${proxyPort}`
    const proxy = { proxyType: 'manual', httpProxy: host, sslProxy: host, noProxy: ['127.0.0.1'] }
    const { sessionId } = (await post('session', { capabilities: { alwaysMatch: { proxy } } })) as { sessionId: string }
    return (command, parameters) =>
      post(`session/${sessionId}/${COMMANDS[command].replace(':id', String(parameters.id))}`, parameters)
  }
}

const connectWhenListening = (port: number): Promise<Socket> =>
  vi.waitFor(async () => {
    const socket = connect(port, '127.0.0.1')
    await once(socket, 'connect')
    return socket
  }, START_TIMEOUT_MS)

/** A Marionette packet is its length in bytes, a colon, and JSON. */
async function* readPackets(socket: Socket): AsyncGenerator<unknown, never> {
  let buffered = Buffer.alloc(0)
  for await (const chunk of socket) {
    buffered = Buffer.concat([buffered, chunk as Buffer])
    for (let colon; (colon = buffered.indexOf(':')) >= 0;) {
      const end = colon + 1 + Number(buffered.toString('ascii', 0, colon))
      if (buffered.length < end) break
      yield JSON.parse(buffered.toString('utf8', colon + 1, end))
      buffered = buffered.subarray(end)
    }
  }
  throw new Error('Firefox closed the connection.')
}
