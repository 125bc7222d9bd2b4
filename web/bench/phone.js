// How soon a borrower sees the first screen on a mid-range phone with a slow network: nothing kept from
// before, 1.6 Mbit/s, 150 ms, the CPU slowed down. The demonstration runs:
//
//   BANK=http://127.0.0.1:18109 FOLDER=../var/demo node bench/phone.js
//
// With PARTY=URL CASE=案号 NUMBER=身份证号码 it measures the court's page for that served defendant.
// CPU=2 slows it less; RUNS=9 is the number of first visits, of which the median counts.
import { openPlainBrowser } from '../tests/browser.js'
import { identify } from '../tests/party.js'
import { openPage, passwordOf } from '../tests/world.js'
import { readFileSync } from 'node:fs'

const { BANK, FOLDER, PARTY, CASE, NUMBER, CPU = '4', RUNS = '9' } = process.env
const SLOW = { offline: false, latency: 150, downloadThroughput: 200000, uploadThroughput: 94000 }

/** Until an element is painted: when it is there, the next frame. */
const painted = (page, selector) =>
  page.evaluate(
    (wanted) =>
      new Promise((done) => {
        const look = () =>
          document.querySelector(wanted)
            ? requestAnimationFrame(() => setTimeout(() => done(performance.now())))
            : requestAnimationFrame(look)
        look()
      }),
    selector,
  )

const visit = async (browser, cookies, selector) => {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 } })
  await context.addCookies(cookies)
  const page = await context.newPage()
  const devtools = await context.newCDPSession(page)
  await devtools.send('Network.enable')
  await devtools.send('Network.emulateNetworkConditions', SLOW)
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: Number(CPU) })
  await page.goto(PARTY ?? `${BANK}/phone`, { waitUntil: 'commit' })
  const ms = await painted(page, selector)
  await context.close()
  return ms
}

const signIn = async (browser) => {
  const [number] = readFileSync(`${FOLDER}/accounts`, 'utf8').match(/^\d{17}[\dX]/m)
  const context = await browser.newContext()
  const answer = await context.request.post(`${BANK}/phone/api/session`, {
    data: { id_number: number, password: passwordOf(number) },
  })
  if (!answer.ok()) throw new Error(await answer.text())
  const cookies = await context.cookies(`${BANK}/phone/api/`)
  await context.close()
  return cookies
}

const enterCourt = async (browser) => {
  const page = await openPage(browser, `${PARTY}?case=${encodeURIComponent(CASE)}`, 390)
  await identify(page, NUMBER)
  await page.waitForSelector('.facts')
  const cookies = await page.context().cookies(`${PARTY}/api/`)
  await page.context().close()
  return cookies
}

const measure = async (browser, name, cookies, selector) => {
  const times = []
  for (let i = 0; i < Number(RUNS); i++) times.push(await visit(browser, cookies, selector))
  times.sort((a, b) => a - b)
  const s = (ms) => (ms / 1000).toFixed(2)
  console.log(`${name}: ${s(times[times.length >> 1])} s (${s(times[0])} to ${s(times.at(-1))})`)
}

const browser = await openPlainBrowser()
if (PARTY) {
  await measure(browser, 'entry', [], 'input[name=case_number]')
  await measure(browser, 'my case', await enterCourt(browser), '.facts')
} else {
  await measure(browser, 'sign-in', [], 'input[name=id_number]')
  await measure(browser, 'answer to "am I sued?"', await signIn(browser), '.answer')
}
await browser.close()
