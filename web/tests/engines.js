// Browsers that Playwright does not drive: old Chromium over its pipe, Firefox over Marionette.
// Each gives { go, run, picture, close }; `run` takes a function, and gives what it resolves to.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

const callOf = (code, values) => `(${code})(...${JSON.stringify(values)})`
const newProfile = () => mkdtempSync(join(tmpdir(), 'engine-'))
const end = async (child, profile) => {
  child.kill()
  await once(child, 'exit')
  // The browser's helpers may still write. Unlike rmSync, rm lists the folder again at each retry.
  await rm(profile, { recursive: true, force: true, maxRetries: 20 })
}

/** Questions with numbers, and their answers. */
const exchange = (write) => {
  const waiting = []
  return {
    ask: (...question) =>
      new Promise((done, fail) => write(waiting.push({ done, fail }), ...question)),
    answer: (id, error, result) =>
      error ? waiting[id - 1].fail(new Error(error.message)) : waiting[id - 1].done(result),
  }
}

export const openOldChromium = async (program, width) => {
  const profile = newProfile()
  const options = ['--headless', '--no-sandbox', '--no-zygote', '--disable-gpu', '--lang=zh-CN']
  const child = spawn(
    program,
    [...options, '--remote-debugging-pipe', `--user-data-dir=${profile}`],
    {
      stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'],
    },
  )
  const { ask, answer } = exchange((id, method, params, sessionId) =>
    child.stdio[3].write(`${JSON.stringify({ id, method, params, sessionId })}\0`),
  )
  let rest = ''
  child.stdio[4].setEncoding('utf8').on('data', (text) => {
    const messages = (rest + text).split('\0')
    rest = messages.pop()
    for (const { id, error, result } of messages.map((m) => JSON.parse(m)))
      if (id) answer(id, error, result)
  })
  const { targetId } = await ask('Target.createTarget', { url: 'about:blank', width, height: 900 })
  const { sessionId } = await ask('Target.attachToTarget', { targetId, flatten: true })
  const tell = (method, params) => ask(method, params, sessionId)
  return {
    go: (url) => tell('Page.navigate', { url }),
    run: async (code, ...values) => {
      const how = { expression: callOf(code, values), awaitPromise: true, returnByValue: true }
      const { result, exceptionDetails } = await tell('Runtime.evaluate', how)
      if (exceptionDetails) throw new Error(result.description)
      return result.value
    },
    picture: async () => Buffer.from((await tell('Page.captureScreenshot')).data, 'base64'),
    close: () => end(child, profile),
  }
}

const marionettePort = async (profile) => {
  for (let tries = 0; tries < 600; tries++, await sleep(200))
    try {
      return Number(readFileSync(join(profile, 'MarionetteActivePort'), 'utf8'))
    } catch {
      // It has not begun to listen.
    }
  throw new Error('Firefox does not start')
}

export const openFirefox = async (program, width) => {
  const profile = newProfile()
  const preferences = { 'marionette.port': 0, 'intl.accept_languages': 'zh-CN' }
  const lines = Object.entries(preferences).map(
    (pair) => `user_pref(${pair.map((x) => JSON.stringify(x))});`,
  )
  writeFileSync(join(profile, 'user.js'), lines.join('\n'))
  const child = spawn(program, ['--headless', '--marionette', '--profile', profile], {
    stdio: 'ignore',
    env: { ...process.env, HOME: profile },
  })
  const socket = connect(await marionettePort(profile), '127.0.0.1')
  const { ask, answer } = exchange((id, command, params = {}) => {
    const text = JSON.stringify([0, id, `WebDriver:${command}`, params])
    socket.write(`${Buffer.byteLength(text)}:${text}`)
  })
  let rest = Buffer.alloc(0)
  socket.on('error', () => undefined) // when it ends
  socket.on('data', (bytes) => {
    rest = Buffer.concat([rest, bytes])
    for (let colon; (colon = rest.indexOf(':')) > 0;) {
      const after = colon + 1 + Number(rest.subarray(0, colon))
      if (rest.length < after) break
      const message = JSON.parse(rest.subarray(colon + 1, after))
      rest = rest.subarray(after)
      if (Array.isArray(message)) answer(...message.slice(1))
    }
  })
  await ask('NewSession')
  await ask('SetWindowRect', { width, height: 1000 })
  return {
    go: (url) => ask('Navigate', { url }),
    run: async (code, ...values) =>
      (await ask('ExecuteScript', { script: `return ${callOf(code, values)}` })).value,
    picture: async () =>
      Buffer.from((await ask('TakeScreenshot', { full: false })).value, 'base64'),
    close: () => end(child, profile),
  }
}
