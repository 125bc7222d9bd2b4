// The judge answers what his findings leave open in the orders. tests/web/test_award_facts.py files
// the suit, and reads the draft afterwards.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { COURT, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'
import { typedByUsers } from '../screen_text.js'

typedByUsers('judge', 'clerk')

test('the draft waits for a limit, and keeps the answers', async (t) => {
  const browser = await openBrowser()
  t.after(() => closeBrowser(browser))
  const page = await openPage(browser, `${COURT}/${process.env.CASE}/contest`, 1366)
  await signIn(page, 'judge', process.env.PASSWORD)
  const panel = page.getByRole('region', { name: '判决书草稿' })
  const draft = panel.getByRole('button', { name: '生成判决书草稿' })
  await panel.getByText('3 项尚未决定').waitFor()
  assert.ok(await draft.isDisabled())
  await panel.scrollIntoViewIfNeeded()
  await checkPage(page, 'draft-questions')

  await panel.getByLabel('周建的本金最高额').fill('70,000')
  await panel.getByRole('button', { name: '保存决定' }).click()
  await panel.getByLabel('不分先后').check()
  await panel.getByRole('button', { name: '保存决定' }).click()
  await panel.getByText('2 项尚未决定').waitFor()
  await page.reload()
  assert.ok(await panel.getByLabel('不分先后').isChecked())
  await panel.getByLabel('其他判项').fill('被告林晓蓝向原告交还权属证书')
  await panel.getByLabel('公告费').fill('260')
  await Promise.all([page.waitForEvent('download'), draft.click()])
  await panel.getByText('尚未决定').waitFor({ state: 'hidden' })
})
