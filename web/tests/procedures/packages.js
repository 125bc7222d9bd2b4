// Customers' packages, opened from the disk without a network. tests/e2e/test_drill_exit.py makes
// them, and names in PACKAGES each file with the verdict that it must show.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pathToFileURL } from 'node:url'
import { openBrowser } from '../browser.js'

test('a package verifies itself offline', async (t) => {
  const browser = await openBrowser()
  t.after(() => browser.close())
  const context = await browser.newContext({
    offline: true,
    viewport: { width: 900, height: 1000 },
  })
  const page = await context.newPage()
  const faults = []
  page.on('pageerror', (error) => faults.push(error.message))
  page.on('console', (line) => line.type() === 'error' && faults.push(line.text()))
  page.on('request', (asked) => asked.url().startsWith('http') && faults.push(asked.url()))
  for (const [path, verdict] of Object.entries(JSON.parse(process.env.PACKAGES))) {
    await page.goto(pathToFileURL(path).href)
    assert.match(await page.locator('.all h1, [role=alert]').innerText(), new RegExp(verdict))
  }
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/exit-package.png` })
  const download = page.waitForEvent('download')
  await page.getByRole('link', { name: '保存全部证书和原件' }).click()
  await (await download).saveAs(process.env.SAVED)
  await page.setViewportSize({ width: 375, height: 800 })
  await page.getByRole('button', { name: /借款合同/ }).click()
  await page.getByText('合同金额').first().waitFor()
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth))
  assert.deepEqual(faults, [])
})
