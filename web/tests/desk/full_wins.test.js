// 批量采用判项 adopts the court's operative part. tests/web/test_full_wins.py leads the suit here.
import { after, test } from 'node:test'
import { sees, tap } from '../party.js'
import { BANK, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const browser = await openBrowser()
after(() => closeBrowser(browser))

test('one click adopts a judgment for the whole claim', async () => {
  const page = await openPage(browser, `${BANK}/today/judgments?duties=all`)
  await signIn(page, 'officer', process.env.PASSWORD)
  await sees(page, '已办理 0 件，须逐件核对 0 件')
  await tap(page, '办理 1 件')
  await sees(page, /判项已采用/)
  await sees(page, '已办理 1 件，须逐件核对 0 件')
})
