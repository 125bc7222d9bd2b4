// A person with mouse and keys alone, for pages whose own scripts break Playwright's locators:
// plain_person.mjs PORT JSON, a list of [x, y] to click on and of texts to type.
import { chromium } from '../../web/node_modules/playwright-core/index.mjs'

const LOOK_MS = 1500
const [port, acts] = process.argv.slice(2)
const browser = await chromium.connectOverCDP(`http://127.0.0.1:${port}`)
const [page] = browser.contexts()[0].pages()
for (const act of JSON.parse(acts)) {
  if (typeof act === 'string') await page.keyboard.type(act)
  else await page.mouse.click(...act)
}
await page.waitForTimeout(LOOK_MS)
await browser.close()
